package io.acko.adapters.observability.logging;

import io.acko.adapters.observability.summary.BreakerTransitions;
import io.acko.adapters.observability.summary.ReconcileSummary;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.domain.failure.Failure;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Problem;
import java.util.Locale;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Logs one line per reconcile, and one for each problem that starts or ends. A reconcile that
 * changed nothing, or that had a write conflict, is logged at DEBUG, so a healthy operator logs
 * little.
 */
public final class LoggingListener implements ReconcileListener {
  private static final Logger LOG = LoggerFactory.getLogger("io.acko.reconcile");

  @Override
  public void onReconciled(ReconcileReport report) {
    ReconcileSummary summary = ReconcileSummary.of(report);
    LoggingEventBuilder line =
        withCluster(LOG.atLevel(level(summary)), report.key())
            .addKeyValue("reconcileID", UUID.randomUUID())
            .addKeyValue("mode", summary.mode())
            .addKeyValue("outcome", summary.outcome().text())
            .addKeyValue(
                "breaker", BreakerTransitions.name(BreakerTransitions.breakerAfter(report).state()))
            .addKeyValue("durationMs", report.took().toMillis());
    if (!summary.steps().isEmpty()) {
      line = line.addKeyValue("steps", summary.steps());
    }
    if (summary.failure().isPresent()) {
      var failure = summary.failure().get();
      line =
          line.addKeyValue("failureKind", failure.kind().name().toLowerCase(Locale.ROOT))
              .addKeyValue("reason", failure.reason().text());
    }
    line.log(message(report, summary));
    if (report.statusOutcome().filter(StepOutcome.Done.class::isInstance).isPresent()
        && report.decision().isPresent()) {
      ClusterStatus before = report.decision().get().observed().status();
      report
          .result()
          .flatMap(ReconcileResult::status)
          .ifPresent(after -> logProblems(report.key(), before, after));
    }
  }

  private static void logProblems(ClusterKey key, ClusterStatus before, ClusterStatus after) {
    for (Problem problem : before.problemsNotIn(after)) {
      withProblem(LOG.atInfo(), key, problem).log("The problem has ended");
    }
    for (Problem problem : after.problemsNotIn(before)) {
      withProblem(LOG.atLevel(problem.needsPerson() ? Level.WARN : Level.INFO), key, problem)
          .addKeyValue("action", problem.advice().text())
          .log(problem.message());
    }
  }

  private static LoggingEventBuilder withProblem(
      LoggingEventBuilder line, ClusterKey key, Problem problem) {
    return withCluster(line, key)
        .addKeyValue("problem", problem.reason().text())
        .addKeyValue("problemSeverity", problem.severity().text())
        .addKeyValue("subject", problem.subject());
  }

  @Override
  public void onRemoved(ClusterKey key) {
    withCluster(LOG.atInfo(), key).log("Stopped reconciling the cluster");
  }

  /** Adds the keys that controller-runtime uses, so that existing log queries keep working. */
  private static LoggingEventBuilder withCluster(LoggingEventBuilder line, ClusterKey key) {
    return line.addKeyValue("controller", "aerospikecluster")
        .addKeyValue("namespace", key.namespace())
        .addKeyValue("name", key.name());
  }

  private static Level level(ReconcileSummary summary) {
    return switch (summary.outcome()) {
      case FAILED -> Level.WARN;
      case CHANGED -> Level.INFO;
      case CONFLICT, NOOP -> Level.DEBUG;
    };
  }

  private static String message(ReconcileReport report, ReconcileSummary summary) {
    String result =
        switch (summary.outcome()) {
          case NOOP -> "Reconciled without changes";
          case CHANGED ->
              summary.steps().isEmpty()
                  ? "Updated the cluster status"
                  : "Applied changes to the cluster";
          case CONFLICT -> "Reconcile interrupted by a write conflict";
          case FAILED -> "Reconcile failed";
        };
    String detail = summary.failure().map(Failure::message).orElse(report.earlyEndReason());
    return detail.isEmpty() ? result : result + ": " + detail;
  }
}
