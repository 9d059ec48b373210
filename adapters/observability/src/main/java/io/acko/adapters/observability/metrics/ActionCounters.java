package io.acko.adapters.observability.metrics;

import io.acko.adapters.observability.summary.ReconcileOutcome;
import io.acko.adapters.observability.summary.ReconcileSummary;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.ClusterPhase;
import java.util.function.Predicate;

/** A cluster's counters of reconciles, restarts, configuration updates, deferrals and errors. */
final class ActionCounters {
  private final ClusterSeries series;

  ActionCounters(ClusterSeries series) {
    this.series = series;
  }

  /** Initializes the counters to 0, so that {@code increase()} sees the first increment. */
  void initialize(ClusterKey key) {
    series.count(Metric.WARM_RESTARTS, key, 0);
    series.count(Metric.COLD_RESTARTS, key, 0);
    series.count(Metric.DYNAMIC_CONFIG_UPDATES, key, 0);
    series.count(Metric.DEFERRALS, key, 0);
    for (ReconcileOutcome outcome : ReconcileOutcome.values()) {
      series.count(Metric.RECONCILES, key, 0, outcome.text());
    }
    for (ErrorReasonLabel reason : ErrorReasonLabel.values()) {
      series.count(Metric.STEP_ERRORS, key, 0, reason.text());
    }
  }

  void count(ReconcileReport report, ReconcileSummary summary) {
    ClusterKey key = report.key();
    series.count(Metric.RECONCILES, key, 1, summary.outcome().text());
    series.count(Metric.COLD_RESTARTS, key, done(report, WriteStep.RestartPod.class::isInstance));
    series.count(
        Metric.DYNAMIC_CONFIG_UPDATES,
        key,
        done(
            report,
            step -> step instanceof WriteStep.RecordSettings record && record.avoidsRestart()));
    if (summary.failure().isPresent()) {
      series.count(Metric.STEP_ERRORS, key, 1, ErrorReasonLabel.of(report).text());
    }
    if (isDeferred(report)) {
      series.count(Metric.DEFERRALS, key, 1);
    }
  }

  private static double done(ReconcileReport report, Predicate<WriteStep> counts) {
    return (double)
        report.steps().stream()
            .filter(run -> run.outcome() instanceof StepOutcome.Done && counts.test(run.step()))
            .count();
  }

  /** Whether a scale-down is waiting and no pod was removed. */
  private static boolean isDeferred(ReconcileReport report) {
    boolean waiting =
        report
            .decision()
            .map(ReconcileDecision::mode)
            .filter(mode -> mode instanceof ReconcileMode.Active(var awaited) && !awaited.isEmpty())
            .isPresent();
    boolean scalingDown =
        report
            .result()
            .flatMap(ReconcileResult::status)
            .flatMap(status -> status.phase())
            .filter(phase -> phase == ClusterPhase.SCALING_DOWN)
            .isPresent();
    return waiting
        && scalingDown
        && report.steps().stream().noneMatch(run -> run.step().disrupts());
  }
}
