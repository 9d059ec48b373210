package io.acko.adapters.observability.metrics;

import io.acko.adapters.observability.summary.PassSummary;
import io.acko.application.port.PassJournal.PassReport;
import io.acko.application.port.PassJournal.PassReport.StepRun;
import io.acko.domain.cluster.ClusterKey;
import io.acko.domain.decision.Course;
import io.acko.domain.decision.Decision;
import io.acko.domain.decision.Settlement;
import io.acko.domain.decision.Step;
import io.acko.domain.decision.StepOutcome;
import io.acko.domain.status.Phase;

/** The peer's counters of what passes did, or did not. */
final class DeedCounters {
  private final ClusterSeries series;

  DeedCounters(ClusterSeries series) {
    this.series = series;
  }

  /** Shows zeros, since what is first seen at one has not risen for whoever asks for increases. */
  void begin(ClusterKey key) {
    series.count(Metric.WARM_RESTARTS, key, 0);
    series.count(Metric.COLD_RESTARTS, key, 0);
    series.count(Metric.LIVE_UPDATES, key, 0);
    series.count(Metric.DEFERRALS, key, 0);
    for (FailedPart part : FailedPart.values()) {
      series.count(Metric.STEP_ERRORS, key, 0, part.text());
    }
  }

  void count(PassReport report, PassSummary summary) {
    ClusterKey key = report.key();
    for (StepRun run : report.steps()) {
      countStep(key, run);
    }
    if (summary.failure().isPresent()) {
      series.count(Metric.STEP_ERRORS, key, 1, FailedPart.of(report).text());
    }
    if (isDeferred(report)) {
      series.count(Metric.DEFERRALS, key, 1);
    }
  }

  private void countStep(ClusterKey key, StepRun run) {

    if (run.outcome() instanceof StepOutcome.Done) {
      if (run.step() instanceof Step.Disrupt) {
        series.count(Metric.COLD_RESTARTS, key, 1);
      }
      if (run.step() instanceof Step.Mark) {
        series.count(Metric.LIVE_UPDATES, key, 1);
      }
    }
  }

  /** It is to shrink, something is awaited, and nothing was taken. */
  private static boolean isDeferred(PassReport report) {
    boolean waits =
        report
            .decision()
            .map(Decision::course)
            .filter(course -> course instanceof Course.Pursued(var awaited) && !awaited.isEmpty())
            .isPresent();
    boolean shrinks =
        report
            .settlement()
            .flatMap(Settlement::status)
            .flatMap(status -> status.phase())
            .filter(phase -> phase == Phase.SCALING_DOWN)
            .isPresent();
    return waits && shrinks && report.steps().stream().noneMatch(run -> run.step().disrupts());
  }
}
