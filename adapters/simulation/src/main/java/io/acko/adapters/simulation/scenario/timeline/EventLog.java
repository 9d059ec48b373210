package io.acko.adapters.simulation.scenario.timeline;

import java.time.Duration;
import java.util.List;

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

    /** Returns this entry with its time relative to {@code begin}. */
    public Entry since(Duration begin) {
      return new Entry(at.minus(begin), actor, text, breaker, failures, phase, readyPods);
    }

    Entry duringTrial() {
      String state = breaker.equals("Open") ? "HalfOpen" : breaker;
      return new Entry(at, actor, text, state, failures, phase, readyPods);
    }
  }
}
