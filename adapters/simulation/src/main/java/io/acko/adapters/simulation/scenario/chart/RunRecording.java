package io.acko.adapters.simulation.scenario.chart;

import java.util.List;

/**
 * A whole run as it can be shown.
 *
 * @param title what was run
 * @param problems empty if all went as promised
 */
public record RunRecording(
    String title,
    long seed,
    EventLog timeline,
    ClusterTimeline chart,
    List<ObservedProblem> problems) {
  public RunRecording {
    problems = List.copyOf(problems);
  }

  /** Whether all went as promised. */
  public boolean holds() {
    return problems.isEmpty();
  }
}
