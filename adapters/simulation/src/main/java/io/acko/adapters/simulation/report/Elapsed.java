package io.acko.adapters.simulation.report;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/** Formats virtual times and durations. */
final class Elapsed {
  private static final long MINUTE = 60;
  private static final long HOUR = 60 * MINUTE;

  /** A length below this many seconds is shown with one decimal. */
  private static final double TENTH = 10;

  private static final double MILLIS = 1000;

  private Elapsed() {}

  /** The time since the start of the run, such as {@code 0:12:01.3}. */
  static String clock(Duration since) {
    return String.format(
        Locale.ROOT,
        "%d:%02d:%02d.%d",
        since.toHours(),
        since.toMinutesPart(),
        since.toSecondsPart(),
        since.toMillisPart() / 100);
  }

  /** The time since the start in whole seconds, such as {@code 0:12:01}. */
  static String seconds(Duration since) {
    String clock = clock(since);
    return clock.substring(0, clock.indexOf('.'));
  }

  /**
   * Formats times as hours and minutes, such as {@code 0:12}. If two results would be equal, all
   * times get seconds, and if necessary tenths of a second.
   */
  static List<String> distinctClocks(List<Duration> times) {
    List<String> clocks = times.stream().map(Elapsed::clock).toList();
    return IntStream.of(":00.0".length(), ".0".length(), 0)
        .mapToObj(
            less -> clocks.stream().map(text -> text.substring(0, text.length() - less)).toList())
        .filter(texts -> Set.copyOf(texts).size() == texts.size())
        .findFirst()
        .orElse(clocks);
  }

  /** A length, such as {@code 2.1 s}, {@code 4 min} or {@code 1 h 5 min}. */
  static String length(Duration length) {
    double seconds = length.toMillis() / MILLIS;
    if (seconds < MINUTE) {
      return String.format(Locale.ROOT, seconds < TENTH ? "%.1f s" : "%.0f s", seconds);
    }
    long whole = Math.round(seconds);
    if (whole < HOUR) {
      return whole / MINUTE + " min" + (whole % MINUTE == 0 ? "" : " " + whole % MINUTE + " s");
    }
    long minutes = whole % HOUR / MINUTE;
    return whole / HOUR + " h" + (minutes == 0 ? "" : " " + minutes + " min");
  }
}
