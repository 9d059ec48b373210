package io.acko.adapters.simulation.scenario.chart;

import java.util.List;

/** The whole history of the pods of one name. */
public record PodTimeline(String pod, List<PodInterval> stays) {
  public PodTimeline {
    stays = List.copyOf(stays);
  }
}
