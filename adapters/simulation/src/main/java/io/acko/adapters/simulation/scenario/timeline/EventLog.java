package io.acko.adapters.simulation.scenario.timeline;

import io.acko.adapters.simulation.engine.VirtualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The chronological log of a run.
 *
 * @param writes the operator's API server writes
 * @param took the virtual duration
 */
public record EventLog(List<Entry> entries, long writes, Duration took) {
  public EventLog {
    entries = List.copyOf(entries);
  }

  /** The source of an entry. */
  public enum Actor {
    USER,
    /** An injected fault. */
    FAULT,
    OPERATOR,
    KUBERNETES,
    /** The Aerospike nodes. */
    AEROSPIKE
  }

  /**
   * One entry, with the cluster's state right after it.
   *
   * @param at the time since the start
   * @param breaker {@code Closed}, {@code Open} or {@code HalfOpen}
   * @param failures the consecutive reconcile failures
   * @param phase the status phase, or {@code -} if there is none
   */
  public record Entry(
      Duration at,
      Actor actor,
      String text,
      String breaker,
      int failures,
      String phase,
      int readyPods) {

    private static final Pattern TIMESTAMP =
        Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ");

    /** Returns this entry with its time, and the times in its text, relative to {@code begin}. */
    public Entry since(Duration begin) {
      String relative = TIMESTAMP.matcher(text).replaceAll(time -> onTimeline(time.group(), begin));
      return new Entry(at.minus(begin), actor, relative, breaker, failures, phase, readyPods);
    }

    private static String onTimeline(String timestamp, Duration begin) {
      Duration time = Duration.between(VirtualClock.START.plus(begin), Instant.parse(timestamp));
      return time.isNegative()
          ? timestamp
          : String.format(
              Locale.ROOT,
              "%d:%02d:%02d",
              time.toHours(),
              time.toMinutesPart(),
              time.toSecondsPart());
    }

    Entry duringTrial() {
      String state = breaker.equals("Open") ? "HalfOpen" : breaker;
      return new Entry(at, actor, text, state, failures, phase, readyPods);
    }
  }
}
