package io.acko.adapters.observability.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.domain.Clusters;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.ClusterStatus;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MetricsListenerTest {
  private static final String CLUSTER = "{name=\"demo\",namespace=\"data\"}";

  private final ReconcilePlanner reconciler =
      new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);
  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final MetricsListener listener = new MetricsListener(registry);

  @Test
  @Tag("F004")
  @Tag("F005")
  @Tag("F140")
  void permanentFailureIsCountedOnceAndOpensTheBreaker() throws Exception {
    JsonObject config = Clusters.config().with("xdr", JsonObject.EMPTY);
    JsonObject spec = Clusters.specDocument(3).with("aerospikeConfig", config);
    String failures = "acko_reconcile_failures_total{kind=\"permanent\",reason=\"InvalidSpec\"} ";
    assertThat(metrics())
        .contains(failures + "0.0", "cause=\"InputChanged\",from=\"open\",to=\"closed\"} 0.0");
    ClusterStatus open = reconcile(spec, 1, ClusterStatus.NONE, Clusters.NOON);
    reconcile(spec, 1, open, Clusters.NOON.plusSeconds(60));

    assertThat(metrics())
        .contains(failures + "1.0")
        .contains("acko_circuit_breaker_state" + CLUSTER + " 2.0")
        .contains("acko_circuit_breaker_active" + CLUSTER + " 1.0")
        .contains(
            "acko_circuit_breaker_transitions_total"
                + "{cause=\"PermanentError\",from=\"closed\",to=\"open\"} 1.0")
        .contains("acko_cluster_phase" + CLUSTER + " 11.0")
        .contains("acko_cluster_desired_pods" + CLUSTER + " 3.0")
        .contains("{name=\"demo\",namespace=\"data\",type=\"CircuitBreakerOpen\"} 1.0");

    reconcile(Clusters.specDocument(3), 2, open, Clusters.NOON.plusSeconds(90));

    assertThat(metrics())
        .contains("acko_circuit_breaker_state" + CLUSTER + " 0.0")
        .contains("cause=\"InputChanged\",from=\"open\",to=\"closed\"} 1.0");
  }

  @Test
  void exportsPauseStartAndRecordsDurationOnResume() throws Exception {
    JsonObject paused = Clusters.specDocument(3).with("paused", JsonValue.of(true));
    ClusterStatus status = reconcile(paused, 1, ClusterStatus.NONE, Clusters.NOON);
    reconcile(paused, 1, status, Clusters.NOON.plusSeconds(90));
    assertThat(metrics())
        .contains(
            "acko_cluster_paused_timestamp_seconds"
                + CLUSTER
                + " "
                + (double) Clusters.NOON.getEpochSecond());

    reconcile(Clusters.specDocument(3), 2, status, Clusters.NOON.plusSeconds(120));
    assertThat(metrics())
        .contains("acko_cluster_paused_timestamp_seconds" + CLUSTER + " 0.0")
        .contains("acko_cluster_paused_duration_seconds_count" + CLUSTER + " 1")
        .contains("acko_cluster_paused_duration_seconds_sum" + CLUSTER + " 120.0");
  }

  @Test
  @Tag("B160")
  void removesSeriesOfADeletedCluster() throws Exception {
    reconcile(Clusters.specDocument(3), 1, ClusterStatus.NONE, Clusters.NOON);
    assertThat(metrics()).contains("name=\"demo\"");

    listener.onRemoved(Clusters.KEY);

    assertThat(metrics()).doesNotContain("name=\"demo\"");
  }

  private ClusterStatus reconcile(
      JsonObject spec, long generation, ClusterStatus before, Instant at) {
    ClusterResource resource = Clusters.resource(ClusterSpec.read(spec), generation, before);
    ReconcileDecision decision = reconciler.plan(Clusters.bare(resource), at);
    ReconcileResult completed = reconciler.complete(decision, List.of(), at);
    listener.onReconciled(
        new ReconcileReport(
            Clusters.KEY,
            Optional.of(decision),
            List.of(),
            Optional.of(completed),
            Optional.empty(),
            "",
            Duration.ofMillis(20),
            List.of()));
    return completed.status().orElseThrow();
  }

  private String metrics() throws IOException {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrometheusTextFormatWriter.create().write(text, registry.scrape());
    return text.toString(StandardCharsets.UTF_8);
  }
}
