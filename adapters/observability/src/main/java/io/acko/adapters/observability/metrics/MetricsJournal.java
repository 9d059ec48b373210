package io.acko.adapters.observability.metrics;

import io.acko.adapters.observability.summary.BreakerPath;
import io.acko.adapters.observability.summary.PassSummary;
import io.acko.application.port.PassJournal;
import io.acko.application.port.PassJournal.PassReport;
import io.acko.domain.breaker.Open;
import io.acko.domain.cluster.ClusterKey;
import io.acko.domain.decision.Course;
import io.acko.domain.decision.Decision;
import io.acko.domain.decision.Settlement;
import io.acko.domain.status.Phase;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Counts passes under the peer's metric names and our own. */
public final class MetricsJournal implements PassJournal {
  private static final double SECOND = 1e9;

  private final Counter failures;
  private final Counter transitions;
  private final ClusterSeries series;
  private final DeedCounters deeds;
  private final StatusGauges statusGauges;
  private final RuntimeMetrics runtime;
  private final Set<ClusterKey> known = ConcurrentHashMap.newKeySet();

  public MetricsJournal(PrometheusRegistry registry) {
    Meters meters = new Meters(registry);
    failures = meters.counter(Metric.FAILURES);
    transitions = meters.counter(Metric.BREAKER_TRANSITIONS);
    series = new ClusterSeries(meters);
    deeds = new DeedCounters(series);
    statusGauges = new StatusGauges(series);
    runtime = new RuntimeMetrics(meters);
  }

  @Override
  public void passed(PassReport report) {
    PassSummary summary = PassSummary.of(report);
    summary
        .failure()
        .ifPresent(
            failure ->
                failures
                    .labelValues(
                        failure.kind().name().toLowerCase(Locale.ROOT), failure.reason().text())
                    .inc());
    BreakerPath.legs(report)
        .forEach(leg -> transitions.labelValues(leg.from(), leg.to(), leg.cause()).inc());
    double took = report.took().toNanos() / SECOND;
    runtime.passed(summary, report, took);
    if (report.decision().isPresent() || summary.failure().isPresent()) {
      account(report, summary, took);
    }
  }

  private void account(PassReport report, PassSummary summary, double took) {
    ClusterKey key = report.key();
    if (known.add(key)) {
      deeds.begin(key);
    }
    series.count(Metric.PASSES, key, 1, summary.outcome().text());
    series.observe(Metric.DURATION, key, took);
    deeds.count(report, summary);
    report.decision().ifPresent(decision -> show(report, decision));
  }

  private void show(PassReport report, Decision decision) {
    ClusterKey key = report.key();
    var state = BreakerPath.end(report).state();
    series.set(Metric.BREAKER_STATE, key, BreakerPath.number(state));
    series.set(Metric.BREAKER_ACTIVE, key, state instanceof Open ? 1 : 0);
    series.set(Metric.HEARTBEAT, key, (double) decision.at().getEpochSecond());
    series.set(Metric.WANTED_PODS, key, decision.observed().resource().spec().size());
    if (decision.course() instanceof Course.Deleting) {
      // Nothing is written into the status of what goes away, so this is told nowhere else.
      series.set(Metric.PHASE, key, StatusGauges.number(Phase.DELETING));
    }
    report.settlement().ifPresent(settlement -> show(settlement, decision, key));
  }

  private void show(Settlement settlement, Decision decision, ClusterKey key) {
    settlement.status().ifPresent(status -> statusGauges.show(key, status, decision.at()));
    settlement
        .requeue()
        .at()
        .ifPresentOrElse(
            next -> series.set(Metric.NEXT_PASS, key, (double) next.getEpochSecond()),
            () -> series.drop(Metric.NEXT_PASS, key));
  }

  @Override
  public void forgotten(ClusterKey key) {
    if (known.remove(key)) {
      series.forget(key);
    }
  }
}
