package io.acko.adapters.simulation.scenario.timeline;

import java.time.Duration;

/**
 * An interval in which a pod's state and Kubernetes node did not change.
 *
 * @param node empty if unscheduled
 * @param restarted whether the pod was recreated at the start of the interval
 */
public record PodInterval(
    Duration from, Duration to, PodDisplayState state, String node, boolean restarted) {

  /** Clips this interval, with times relative to {@code begin}. */
  PodInterval within(Duration begin, Duration end) {
    Duration first = from.compareTo(begin) < 0 ? begin : from;
    Duration last = to.compareTo(end) > 0 ? end : to;
    return new PodInterval(
        first.minus(begin), last.minus(begin), state, node, restarted && first.equals(from));
  }

  boolean touches(Duration begin, Duration end) {
    return to.compareTo(begin) > 0 && from.compareTo(end) < 0;
  }
}
