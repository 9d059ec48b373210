package io.acko.domain.pod.speed;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads how long a server has taken for reads and writes in its last ten seconds. */
public final class ClientLatency {
  public static final String COMMAND = "latencies:";

  /** The unit, the requests per second, and the percentages above 1, 2, 4, 8 and more units. */
  private static final Pattern HISTOGRAM =
      Pattern.compile(
          "\\{[^}]*}-(?:read|write):(msec|usec),([0-9]{1,9}\\.[0-9])((?:,[0-9]{1,3}\\.[0-9]{1,2}){1,20})");

  /** With fewer requests a second, a single slow one would decide the percentile. */
  private static final double MIN_RATE = 10;

  private ClientLatency() {}

  /** Returns the highest 99th percentile, rounded up to a power of two; zero without requests. */
  public static Duration in(String response) {
    return Stream.of(response.split(";", -1))
        .map(HISTOGRAM::matcher)
        .filter(
            histogram -> histogram.matches() && Double.parseDouble(histogram.group(2)) >= MIN_RATE)
        .map(ClientLatency::percentile)
        .reduce(Duration.ZERO, BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  private static Duration percentile(Matcher histogram) {
    long exceeded =
        Stream.of(histogram.group(3).substring(1).split(",", -1))
            .filter(percent -> Double.parseDouble(percent) > 1)
            .count();
    return Duration.of(
        1L << exceeded, histogram.group(1).equals("msec") ? ChronoUnit.MILLIS : ChronoUnit.MICROS);
  }
}
