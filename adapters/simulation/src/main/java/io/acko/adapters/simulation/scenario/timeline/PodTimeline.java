package io.acko.adapters.simulation.scenario.timeline;

import java.util.List;

/** The history of all pods with one name. */
public record PodTimeline(String pod, List<PodInterval> intervals) {
  public PodTimeline {
    intervals = List.copyOf(intervals);
  }
}
