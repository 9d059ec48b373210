package io.acko.adapters.simulation.scenario.chart;

import java.util.List;

/** The history of all pods with one name. */
public record PodTimeline(String pod, List<PodInterval> stays) {
  public PodTimeline {
    stays = List.copyOf(stays);
  }
}
