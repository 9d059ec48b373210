package io.acko.adapters.observability.metrics;

import io.acko.adapters.observability.summary.ReconcileSummary;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.domain.plan.ReconcileResult;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;

/** Exports reconcile metrics under the names of controller-runtime, which ACKO is built on. */
final class ControllerRuntimeMetrics {
  private final Counter reconciles;
  private final Counter errors;
  private final Histogram duration;

  ControllerRuntimeMetrics(Meters meters) {
    reconciles = meters.counter(Metric.RUNTIME_RECONCILES);
    errors = meters.counter(Metric.RUNTIME_ERRORS);
    duration = meters.histogram(Metric.RUNTIME_DURATION);
    errors.initLabelValues(Metric.CONTROLLER);
  }

  void record(ReconcileSummary summary, ReconcileReport report, double took) {
    boolean failed = summary.failure().isPresent();
    boolean requeued =
        report.result().map(ReconcileResult::requeue).flatMap(r -> r.at()).isPresent();
    String result = failed ? "error" : requeued ? "requeue_after" : "success";
    reconciles.labelValues(Metric.CONTROLLER, result).inc();
    duration.labelValues(Metric.CONTROLLER).observe(took);
    if (failed) {
      errors.labelValues(Metric.CONTROLLER).inc();
    }
  }
}
