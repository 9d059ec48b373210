package io.acko.adapters.observability.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.observability.http.HealthCheck;
import io.acko.adapters.observability.http.HttpTelemetryEndpoint;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.domain.Clusters;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the telemetry endpoint over HTTP. */
class ScrapeTest {
  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final MetricsListener listener = new MetricsListener(registry);
  private Optional<String> healthProblem = Optional.empty();
  private final HttpTelemetryEndpoint endpoint =
      new HttpTelemetryEndpoint(
          0,
          registry,
          new HealthCheck() {
            @Override
            public Optional<String> livenessFailure() {
              return healthProblem;
            }

            @Override
            public Optional<String> readinessFailure() {
              return Optional.of("the caches are empty");
            }
          },
          Thread::startVirtualThread);

  @BeforeEach
  void listen() {
    endpoint.listen(0);
  }

  @AfterEach
  void close() {
    endpoint.close();
  }

  @Test
  void exportsOpenBreakerWithFailureAndTransition() throws IOException, InterruptedException {
    listener.onReconciled(rejected());
    assertThat(get("/metrics").body())
        .contains("acko_circuit_breaker_state{name=\"demo\",namespace=\"data\"} 2.0")
        .contains("acko_circuit_breaker_active{name=\"demo\",namespace=\"data\"} 1.0")
        .contains("acko_reconcile_failures_total{kind=\"permanent\",reason=\"InvalidSpec\"} 1.0")
        .containsPattern(
            "acko_circuit_breaker_transitions_total\\{cause=\"PermanentError\",from=\"[a-z]+\",to=\"open\"\\}"
                + " 1.0");
  }

  @Test
  void removesSeriesOfADeletedCluster() throws IOException, InterruptedException {
    listener.onReconciled(rejected());
    listener.onRemoved(Clusters.KEY);
    assertThat(get("/metrics").body()).doesNotContain("demo");
  }

  @Test
  void exportsWatchAge() throws IOException, InterruptedException {
    ProcessGauges.registerWatches(
        registry,
        () -> new TreeMap<>(Map.of("Pod", Duration.ofMillis(61_500))),
        () -> List.of(List.of("Pod", "shop", "demo-0-0")));
    assertThat(get("/metrics").body()).contains("acko_watch_age_seconds{kind=\"Pod\"} 61.5");
  }

  @Test
  void failingProbesReturn503WithTheReason() throws IOException, InterruptedException {
    assertThat(get("/healthz").statusCode()).isEqualTo(200);
    assertThat(get("/healthz").body()).isEqualTo("ok\n");
    assertThat(get("/readyz").statusCode()).isEqualTo(503);
    assertThat(get("/readyz").body()).isEqualTo("the caches are empty\n");
    healthProblem = Optional.of("the queue is stalled");
    assertThat(get("/healthz").statusCode()).isEqualTo(503);
    assertThat(get("/healthz").body()).isEqualTo("the queue is stalled\n");
    assertThat(get("/elsewhere").statusCode()).isEqualTo(404);
  }

  private static ReconcileReport rejected() {
    ReconcilePlanner reconciler = new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);
    JsonObject config = Clusters.config().with("xdr", JsonObject.EMPTY);
    ClusterSpec spec = ClusterSpec.read(Clusters.specDocument(3).with("aerospikeConfig", config));
    ReconcileDecision decision =
        reconciler.plan(Clusters.bare(Clusters.resource(spec)), Clusters.NOON);
    ReconcileResult completed = reconciler.complete(decision, List.of(), Clusters.NOON);
    return new ReconcileReport(
        Clusters.KEY,
        Optional.of(decision),
        List.of(),
        Optional.of(completed),
        Optional.empty(),
        "",
        Duration.ofMillis(5),
        List.of());
  }

  private HttpResponse<String> get(String path) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      URI uri = URI.create("http://127.0.0.1:" + endpoint.port().orElseThrow() + path);
      return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }
  }
}
