package io.acko.adapters.observability.metrics;

import io.acko.application.port.runtime.CertificateMetrics.Validity;
import io.acko.application.port.runtime.ReconcileExecutor.WorkQueueState;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.failure.Reading;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.status.LastBackup;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reconciles a cluster and scrapes the metrics once per simulated minute. */
final class OperatorMetricsFixture {
  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final MetricsListener listener = new MetricsListener(registry);
  private final TestCluster cluster;

  OperatorMetricsFixture(TestCluster cluster) {
    this.cluster = cluster;
    ProcessGauges.register(
        registry,
        () -> new WorkQueueState(1, 0, 0, Duration.ZERO, Duration.ZERO),
        () -> true,
        "1.0.0");
    ProcessGauges.registerWatches(
        registry,
        () -> new TreeMap<>(Map.of("Pod", Duration.ofSeconds(20))),
        () -> List.of(List.of("Pod", "shop", "demo-0-0")));
    ProcessGauges.registerRequests(
        registry,
        row -> {
          row.accept("get", "pods", "200", 1000);
          row.accept("patch", "services", "403", 0);
          row.accept("list", "pods", "500", 0);
        });
    new CertificateGauges(registry)
        .report(
            new TreeMap<>(
                Map.of(
                    "serving",
                    new Validity(Clusters.NOON, Clusters.NOON.plus(Duration.ofDays(300))))));
    BackupScheduleGauges.register(
        registry,
        listener::clusters,
        _ -> new Reading.Known<>(List.of(BackupScheduleGaugesTest.schedule("nightly", "demo"))),
        BackupScheduleGaugesTest.DAILY);
    LastBackup backup = new LastBackup("nightly-1", Clusters.NOON, Clusters.NOON, "s3://backups");
    cluster.status(cluster.status().toBuilder().lastBackup(Optional.of(backup)).build());
  }

  /** Reconciles, returns the scrape and advances the clock by one minute. */
  String next() {
    reconcileRun();
    String text = scrape();
    cluster.later(ScrapeRecording.SCRAPE_INTERVAL);
    return text;
  }

  private void reconcileRun() {
    ReconcileDecision decision = cluster.reconcile();
    listener.onReconciled(
        new ReconcileReport(
            Clusters.KEY,
            Optional.of(decision),
            List.of(),
            Optional.of(cluster.lastResult()),
            Optional.empty(),
            "",
            Duration.ofMillis(20),
            List.of()));
  }

  private String scrape() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      PrometheusTextFormatWriter.builder().build().write(bytes, registry.scrape());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return bytes.toString(StandardCharsets.UTF_8);
  }
}
