package io.acko.adapters.simulation.report;

import io.acko.adapters.simulation.scenario.timeline.Attempt;
import io.acko.adapters.simulation.scenario.timeline.EventLog;
import io.acko.adapters.simulation.scenario.timeline.EventLog.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Maps times to x coordinates from 0 to {@value #WIDTH}. The scale is linear, with two exceptions:
 *
 * <ul>
 *   <li>Long idle periods are compressed, so that an hour of waiting does not hide a minute of
 *       work.
 *   <li>The time after an attempt is stretched, so that quick retries can be distinguished.
 * </ul>
 */
final class TimeAxis {
  static final int WIDTH = 1000;

  /**
   * Limits the width of an idle period to the busy time of the run divided by this number. For
   * example, if a run is busy for an hour, a long idle period is drawn as 5 minutes. The limit is
   * never below {@link #NEVER_COMPRESSED}.
   */
  private static final int IDLE_DIVISOR = 12;

  /** The time after an attempt is drawn at least 1/4 as wide as a compressed idle period. */
  private static final int ATTEMPT_DIVISOR = 4;

  private static final Duration NEVER_COMPRESSED = Duration.ofMinutes(1);

  /** The x coordinate of each timeline entry, by its time in milliseconds. */
  private final TreeMap<Long, Double> positions = new TreeMap<>();

  private final List<Span> compressed = new ArrayList<>();

  TimeAxis(EventLog timeline, List<Attempt> attempts) {
    List<Duration> attemptTimes = attempts.stream().map(Attempt::at).toList();
    List<Duration> times = new ArrayList<>(timeline.entries().stream().map(Entry::at).toList());
    times.add(timeline.took());
    long longest = longest(times);
    double position = 0;
    Duration last = Duration.ZERO;
    positions.put(0L, 0.0);
    for (Duration time : times) {
      long gap = time.minus(last).toMillis();
      if (gap > 0) {
        if (gap > longest) {
          compressed.add(new Span(last, time, Elapsed.length(Duration.ofMillis(gap))));
        }
        long shortest = attemptTimes.contains(last) ? longest / ATTEMPT_DIVISOR : 0;
        position += Math.clamp(gap, shortest, longest);
        positions.put(time.toMillis(), position);
        last = time;
      }
    }
    double total = position;
    positions.replaceAll((_, unscaled) -> total == 0 ? 0 : WIDTH * unscaled / total);
  }

  /** The longest idle period that is drawn to scale, in milliseconds. */
  private static long longest(List<Duration> times) {
    // The busy time is the sum of the gaps between entries. Each gap counts for at most a minute.
    long busy = 0;
    Duration last = Duration.ZERO;
    for (Duration time : times) {
      busy += Math.min(time.minus(last).toMillis(), NEVER_COMPRESSED.toMillis());
      last = time;
    }
    return Math.max(NEVER_COMPRESSED.toMillis(), busy / IDLE_DIVISOR);
  }

  double x(Duration at) {
    Map.Entry<Long, Double> before = positions.floorEntry(at.toMillis());
    Map.Entry<Long, Double> after = positions.higherEntry(at.toMillis());
    if (before == null || after == null) {
      return before == null ? 0 : WIDTH;
    }
    double share = (double) (at.toMillis() - before.getKey()) / (after.getKey() - before.getKey());
    return before.getValue() + share * (after.getValue() - before.getValue());
  }

  /** The inverse of {@link #x}. */
  Duration time(double x) {
    Map.Entry<Long, Double> last = positions.firstEntry();
    for (Map.Entry<Long, Double> next : positions.entrySet()) {
      if (next.getValue() > x) {
        double share = (x - last.getValue()) / (next.getValue() - last.getValue());
        return Duration.ofMillis(
            last.getKey() + Math.round(share * (next.getKey() - last.getKey())));
      }
      last = next;
    }
    return Duration.ofMillis(positions.lastKey());
  }

  /** The compressed periods, each labeled with its real length. */
  List<Span> compressed() {
    return compressed;
  }
}
