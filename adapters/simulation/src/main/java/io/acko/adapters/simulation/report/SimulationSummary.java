package io.acko.adapters.simulation.report;

import io.acko.adapters.simulation.scenario.timeline.ClusterSample;
import io.acko.adapters.simulation.scenario.timeline.PodInterval;
import io.acko.adapters.simulation.scenario.timeline.PodTimeline;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import io.acko.domain.status.ClusterPhase;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The key figures and the result of a simulation run.
 *
 * @param figures values by label, in display order
 * @param notes the lines below the conclusion, such as the violations with their times
 */
public record SimulationSummary(
    SequencedMap<String, String> figures, boolean passed, String conclusion, List<String> notes) {

  /**
   * Summarizes a run of the user's manifest. The verdict decides the result, so the run also does
   * not pass if a server stopped writes or a change is still waiting.
   */
  public static SimulationSummary of(RunRecording run, ScenarioVerdict verdict) {
    return new SimulationSummary(
        figuresOf(run),
        verdict.passed(),
        verdict.outcome().text() + ": " + verdict.figures(),
        verdict.notes());
  }

  /** Summarizes a run of the demo or of a profile, which passes unless one of its checks failed. */
  public static SimulationSummary of(RunRecording run) {
    return new SimulationSummary(
        figuresOf(run),
        run.passed(),
        conclusion(run, run.chart().last()),
        run.problems().stream()
            .map(problem -> Elapsed.clock(problem.at()) + " " + problem.text())
            .toList());
  }

  private static SequencedMap<String, String> figuresOf(RunRecording run) {
    ClusterSample last = run.chart().last();
    SequencedMap<String, String> figures = new LinkedHashMap<>();
    figures.put("virtual time", Elapsed.length(run.timeline().took()));
    figures.put("minimum available nodes", run.chart().minAvailable() + " of " + maxDesired(run));
    figures.put("pods replaced", String.valueOf(replaced(run.chart().pods())));
    if (last.attempted() > 0) {
      figures.put("acknowledged writes", String.valueOf(last.acknowledged()));
      figures.put("unacknowledged writes", String.valueOf(last.attempted() - last.acknowledged()));
      figures.put(
          "missing records",
          last.isUnreachable()
              ? "unknown (no Aerospike node is available)"
              : String.valueOf(last.missing()));
    }
    figures.put("circuit breaker openings", String.valueOf(openings(run)));
    figures.put("API server writes", String.valueOf(run.timeline().writes()));
    return figures;
  }

  /** Prints the summary for a terminal. */
  public void print(PrintWriter out) {
    figures.forEach((label, value) -> out.println("  " + label + ": " + value));
    notes.forEach(note -> out.println((passed ? "  " : "✗ ") + note));
    if (passed()) {
      out.println("✓ " + conclusion);
    }
  }

  private static String conclusion(RunRecording run, ClusterSample last) {
    if (!run.passed()) {
      return "Failed.";
    }
    boolean completed =
        run.chart().lastStatus().phase().equals(Optional.of(ClusterPhase.COMPLETED));
    if (last.missing() > 0 || !completed) {
      return "Passed: the run ended as expected.";
    }
    return last.attempted() > 0
        ? "Passed: no acknowledged write was lost and the cluster is stable."
        : "Passed: the cluster is stable.";
  }

  private static int maxDesired(RunRecording run) {
    return run.chart().samples().stream().mapToInt(ClusterSample::desired).max().orElse(0);
  }

  private static long replaced(List<PodTimeline> podTimelines) {
    return podTimelines.stream()
        .flatMap(podTimeline -> podTimeline.intervals().stream())
        .filter(PodInterval::restarted)
        .count();
  }

  private static long openings(RunRecording run) {
    // A failed trial does not count as a new opening of the breaker.
    return Span.of(run.timeline(), entry -> entry.breaker().replace("HalfOpen", "Open")).stream()
        .filter(span -> span.value().equals("Open"))
        .count();
  }
}
