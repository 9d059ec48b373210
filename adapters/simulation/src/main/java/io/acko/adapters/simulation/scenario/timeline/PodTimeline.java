package io.acko.adapters.simulation.scenario.timeline;

import java.util.List;

/** The history of one pod. It continues when the pod is recreated with the same name. */
public record PodTimeline(String pod, List<PodInterval> intervals) {
  public PodTimeline {
    intervals = List.copyOf(intervals);
  }
}
