package io.acko.adapters.observability.metrics;

import io.acko.adapters.observability.summary.BreakerTransitions;
import io.acko.adapters.observability.summary.BreakerTransitions.Transition;
import io.acko.adapters.observability.summary.ReconcileSummary;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.ClusterPhase;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Updates the Prometheus metrics after each reconcile. */
public final class MetricsListener implements ReconcileListener {
  private static final double NANOS_PER_SECOND = 1e9;
  private static final String ERROR = "error";
  private static final String REQUEUED = "requeue_after";
  private static final String SUCCESS = "success";

  private final Counter failures;
  private final Counter transitions;
  private final ClusterSeries series;
  private final ActionCounters actions;
  private final StatusGauges statusGauges;
  private final Meters meters;
  private final Set<ClusterKey> known = ConcurrentHashMap.newKeySet();

  public MetricsListener(PrometheusRegistry registry) {
    meters = new Meters(registry);
    failures = meters.counter(Metric.FAILURES);
    transitions = meters.counter(Metric.BREAKER_TRANSITIONS);
    series = new ClusterSeries(meters);
    actions = new ActionCounters(series);
    statusGauges = new StatusGauges(series);
    initializeCounters();
  }

  /**
   * Starts the counters at 0. Prometheus sees no increase in a series that first appears with the
   * value 1.
   */
  private void initializeCounters() {
    for (FailureReason reason : FailureReason.values()) {
      failures.initLabelValues(labels(reason));
    }
    for (Transition transition : BreakerTransitions.possible()) {
      transitions.initLabelValues(labels(transition));
    }
    for (String result : List.of(ERROR, REQUEUED, SUCCESS)) {
      meters.counter(Metric.RUNTIME_RECONCILES).initLabelValues(Metric.CONTROLLER, result);
    }
    meters.counter(Metric.RUNTIME_ERRORS).initLabelValues(Metric.CONTROLLER);
  }

  private static String[] labels(FailureReason reason) {
    return new String[] {reason.kind().name().toLowerCase(Locale.ROOT), reason.text()};
  }

  private static String[] labels(Transition transition) {
    return new String[] {transition.from(), transition.to(), transition.cause()};
  }

  @Override
  public void onReconciled(ReconcileReport report) {
    ReconcileSummary summary = ReconcileSummary.of(report);
    summary.failure().ifPresent(failure -> failures.labelValues(labels(failure.reason())).inc());
    for (Transition transition : BreakerTransitions.transitions(report)) {
      transitions.labelValues(labels(transition)).inc();
    }
    double took = report.took().toNanos() / NANOS_PER_SECOND;
    recordRuntime(summary, report, took);
    if (report.decision().isPresent() || summary.failure().isPresent()) {
      recordCluster(report, summary, took);
    }
  }

  private void recordCluster(ReconcileReport report, ReconcileSummary summary, double took) {
    ClusterKey key = report.key();
    if (known.add(key)) {
      actions.initialize(key);
    }
    series.observe(Metric.DURATION, key, took);
    actions.count(report, summary);
    report.decision().ifPresent(decision -> show(report, decision));
  }

  private void show(ReconcileReport report, ReconcileDecision decision) {
    ClusterKey key = report.key();
    CircuitBreaker breaker = BreakerTransitions.breakerAfter(report);
    series.set(Metric.BREAKER_STATE, key, BreakerTransitions.number(breaker.state()));
    series.set(Metric.BREAKER_ACTIVE, key, breaker.opening().isPresent() ? 1 : 0);
    series.set(Metric.LAST_RECONCILE_ATTEMPT, key, (double) decision.at().getEpochSecond());
    if (decision.mode() instanceof ReconcileMode.Deleting) {
      // The status of a cluster that is being deleted is usually not written.
      series.set(Metric.PHASE, key, StatusGauges.number(ClusterPhase.DELETING));
    }
    report.result().ifPresent(completed -> show(completed, decision, key));
  }

  private void show(ReconcileResult completed, ReconcileDecision decision, ClusterKey key) {
    completed
        .status()
        .ifPresent(
            status -> statusGauges.update(key, status, decision.observed().pods(), decision.at()));
    series.setTime(Metric.NEXT_RECONCILE, key, completed.requeue().at());
  }

  /** Returns the clusters that this replica has reconciled and still manages. */
  public Set<ClusterKey> clusters() {
    return Set.copyOf(known);
  }

  @Override
  public void onRemoved(ClusterKey key) {
    if (known.remove(key)) {
      series.removeCluster(key);
      statusGauges.removeCluster(key);
    }
  }

  /**
   * Records a reconcile under the names of controller-runtime, which the Go operator is built on.
   */
  private void recordRuntime(ReconcileSummary summary, ReconcileReport report, double took) {
    boolean failed = summary.failure().isPresent();
    boolean requeued =
        report.result().map(ReconcileResult::requeue).flatMap(r -> r.at()).isPresent();
    String result = failed ? ERROR : requeued ? REQUEUED : SUCCESS;
    meters.counter(Metric.RUNTIME_RECONCILES).labelValues(Metric.CONTROLLER, result).inc();
    meters.histogram(Metric.RUNTIME_DURATION).labelValues(Metric.CONTROLLER).observe(took);
    if (failed) {
      meters.counter(Metric.RUNTIME_ERRORS).labelValues(Metric.CONTROLLER).inc();
    }
  }
}
