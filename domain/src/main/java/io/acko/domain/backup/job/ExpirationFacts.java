package io.acko.domain.backup.job;

import io.acko.domain.backup.job.AbsctlReport.Run;
import io.acko.domain.backup.store.Expirations;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the times of expiry that {@code back-up.sh} has counted. The first line of the file is the
 * time at which the count began. Each further line has a time of expiry and a number of records.
 */
final class ExpirationFacts {
  /** The script gives all times in seconds since this instant, as the files of absctl do. */
  private static final Instant AEROSPIKE_EPOCH = Instant.parse("2010-01-01T00:00:00Z");

  private static final Pattern TIME = Pattern.compile("[0-9]{1,10}");
  private static final Pattern GROUP = Pattern.compile("([0-9]{1,10}) ([0-9]{1,15})");

  private ExpirationFacts() {}

  /** Returns the count; empty if the file is missing or malformed. */
  static Optional<Expirations> of(JobFacts facts, String namespace) {
    List<String> lines = facts.lines("expirations/" + namespace);
    if (lines.isEmpty() || !TIME.matcher(lines.getFirst()).matches()) {
      return Optional.empty();
    }
    Map<Instant, Long> byTime = new HashMap<>();
    for (String line : lines.subList(1, lines.size())) {
      Matcher group = GROUP.matcher(line);
      if (!group.matches()) {
        return Optional.empty();
      }
      byTime.merge(time(group.group(1)), Long.parseLong(group.group(2)), Long::sum);
    }
    // An empty namespace is not scanned, so it has no report.
    long records =
        AbsctlReport.of(facts, Run.BIN_CHECK, namespace).map(AbsctlReport::records).orElse(0L);
    return Optional.of(Expirations.of(time(lines.getFirst()), records, byTime));
  }

  private static Instant time(String seconds) {
    return AEROSPIKE_EPOCH.plusSeconds(Long.parseLong(seconds));
  }
}
