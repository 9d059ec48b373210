package io.acko.domain.observation;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A rebalance that found no copy of some partitions, and created them empty. The server counts them
 * in {@code migrate_fresh_partitions}, but only until its next rebalance.
 *
 * @param clusterKey the cluster that lacked them
 * @param sizeBefore how many members the server's previous cluster had
 * @param uptime how long the server had run by then
 */
public record LostPartitions(String clusterKey, int sizeBefore, Duration uptime) {
  private static final Pattern TEXT =
      Pattern.compile("([0-9A-F]{1,16}) ([0-9]{1,3}) ([0-9]{1,15})");

  public String text() {
    return clusterKey + " " + sizeBefore + " " + uptime.toSeconds();
  }

  public static Optional<LostPartitions> parse(String text) {
    return Optional.of(TEXT.matcher(text))
        .filter(Matcher::matches)
        .map(
            match ->
                new LostPartitions(
                    match.group(1),
                    Integer.parseInt(match.group(2)),
                    Duration.ofSeconds(Long.parseLong(match.group(3)))));
  }
}
