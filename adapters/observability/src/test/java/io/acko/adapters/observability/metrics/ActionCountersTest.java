package io.acko.adapters.observability.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.StepRun;
import io.acko.domain.Clusters;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ActionCountersTest {
  private static final AppliedSettings SETTINGS = new AppliedSettings("h0", "p1", List.of());
  private static final WritePrecondition SEEN =
      new WritePrecondition(new Uid("u-1"), new ResourceVersion("7"));
  private static final StepOutcome DONE = new StepOutcome.Done(new ResourceVersion("8"));

  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final MetricsListener listener = new MetricsListener(registry);

  @Test
  void countersOfANewClusterStartAtZero() throws IOException {
    passed(Clusters.KEY);
    assertThat(scrape())
        .contains("acko_cold_restarts_total{name=\"demo\",namespace=\"data\"} 0.0")
        .contains("acko_warm_restarts_total{name=\"demo\",namespace=\"data\"} 0.0")
        .contains(
            "acko_reconcile_errors_total{name=\"demo\",namespace=\"data\",reason=\"Restart\"} 0.0");
  }

  @Test
  void countsOnlySuccessfulRestarts() throws IOException {
    WriteStep restart =
        new WriteStep.RestartPod("demo-0-0", SEEN, "image", WriteStep.RemovalMethod.DELETE);
    passed(
        Clusters.KEY,
        new StepRun(restart, DONE),
        new StepRun(restart, new StepOutcome.Conflict("resourceVersion changed")));
    assertThat(scrape()).contains("acko_cold_restarts_total{name=\"demo\",namespace=\"data\"} 1.0");
  }

  @Test
  void countsDynamicConfigUpdates() throws IOException {
    passed(
        Clusters.KEY,
        new StepRun(new WriteStep.RecordSettings("demo-0-0", "h1", SETTINGS, true, SEEN), DONE));
    assertThat(scrape())
        .contains("acko_dynamic_config_updates_total{name=\"demo\",namespace=\"data\"} 1.0");
  }

  @Test
  @Tag("F148")
  void labelsErrorsByFailedResource() throws IOException {
    Failure rejected = new Failure.Rejected(FailureReason.FORBIDDEN, "no");
    ObjectRef service = new ObjectRef(ObjectKind.SERVICE, "demo");
    passed(
        Clusters.KEY,
        new StepRun(
            new WriteStep.Delete(service, SEEN, "no longer desired"),
            new StepOutcome.Failed(rejected)));
    assertThat(scrape())
        .contains(
            "acko_reconcile_errors_total{name=\"demo\",namespace=\"data\",reason=\"Service\"} 1.0")
        .contains("controller_runtime_reconcile_errors_total{controller=\"aerospikecluster\"} 1.0");
  }

  @Test
  void deletedClustersLeaveNoSeries() throws IOException {
    passed(Clusters.KEY);
    long before = scrape().lines().count();
    for (int i = 0; i < 100; i++) {
      ClusterKey key = new ClusterKey("data", "c-" + i);
      passed(key, new StepRun(new WriteStep.RecordSettings("p", "h1", SETTINGS, true, SEEN), DONE));
      listener.onRemoved(key);
    }
    assertThat(scrape().lines().count()).isEqualTo(before);
  }

  /** The API server rejects such names, but the metrics do not rely on that. */
  @Test
  void escapesLabelValues() throws IOException {
    passed(new ClusterKey("data", "x\"} 1\nacko_leader 1\n# \\"));
    assertThat(scrape())
        .contains("name=\"x\\\"} 1\\nacko_leader 1\\n# \\\\\"")
        .doesNotContain("\nacko_leader");
  }

  private void passed(ClusterKey key, StepRun... runs) {
    ReconcilePlanner reconciler = new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);
    ReconcileDecision decision =
        reconciler.plan(Clusters.bare(Clusters.resource(Clusters.spec(3))), Clusters.NOON);
    listener.onReconciled(
        new ReconcileReport(
            key,
            Optional.of(decision),
            List.of(runs),
            Optional.empty(),
            Optional.empty(),
            "",
            Duration.ofMillis(20),
            List.of()));
  }

  private String scrape() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrometheusTextFormatWriter.builder().build().write(bytes, registry.scrape());
    return bytes.toString(StandardCharsets.UTF_8);
  }
}
