package io.acko.adapters.ui.text;

import io.acko.domain.json.Timestamps;
import java.time.Duration;
import java.time.Instant;

/** Formats times relative to the present. */
public final class RelativeTime {
  private static final long MINUTE = 60;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  private RelativeTime() {}

  /** Returns a text such as {@code 5 min ago} or {@code in 12 min}. */
  public static String of(Instant time, Instant now) {
    Duration since = Duration.between(time, now);
    return since.isNegative() ? "in " + length(since.negated()) : length(since) + " ago";
  }

  /** Formats an ISO 8601 timestamp. Any other text is returned unchanged. */
  public static String of(String time, Instant now) {
    return Timestamps.parse(time).map(instant -> of(instant, now)).orElse(time);
  }

  /** Returns a text such as {@code 40 s}, {@code 5 min} or {@code 2 h 10 min}. */
  public static String length(Duration length) {
    long seconds = length.toSeconds();
    if (seconds < 2 * MINUTE) {
      return seconds + " s";
    }
    if (seconds < 2 * HOUR) {
      return seconds / MINUTE + " min";
    }
    if (seconds < 2 * DAY) {
      long minutes = seconds % HOUR / MINUTE;
      return seconds / HOUR + " h" + (minutes == 0 ? "" : " " + minutes + " min");
    }
    return seconds / DAY + " days";
  }
}
