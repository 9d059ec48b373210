package io.acko.adapters.simulation.scenario.timeline;

import java.util.List;

/**
 * Everything needed to display a run.
 *
 * @param problems empty if the run passed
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

  public boolean passed() {
    return problems.isEmpty();
  }
}
