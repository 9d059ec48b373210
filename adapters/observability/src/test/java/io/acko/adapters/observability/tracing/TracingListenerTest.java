package io.acko.adapters.observability.tracing;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.CallTime;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.CallType;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.StepRun;
import io.acko.domain.Clusters;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TracingListenerTest {
  private static final Instant NOON = Clusters.NOON;
  private static final String SECRET = "what-the-api-server-repeats";

  @Test
  void exportsReconcileSpanWithOneChildPerCall() {
    InMemorySpanExporter sent = InMemorySpanExporter.create();
    SdkTracerProvider provider =
        SdkTracerProvider.builder().addSpanProcessor(SimpleSpanProcessor.create(sent)).build();

    new TracingListener(provider.get("test")).onReconciled(failedReconcile());

    List<SpanData> spans = sent.getFinishedSpanItems();
    SpanData root = spans.getLast();
    assertThat(spans)
        .extracting(SpanData::getName)
        .containsExactly("observe", "apply", "reconcile");
    assertThat(spans).extracting(SpanData::getTraceId).containsOnly(root.getTraceId());
    assertThat(spans.subList(0, 2))
        .extracting(SpanData::getParentSpanId)
        .containsOnly(root.getSpanId());
    assertThat(spans)
        .extracting(span -> span.getEndEpochNanos() - span.getStartEpochNanos())
        .containsExactly(millis(2), millis(30), millis(32));
    assertThat(root.getStartEpochNanos())
        .isEqualTo(TimeUnit.SECONDS.toNanos(NOON.getEpochSecond()));
    assertThat(spans.subList(1, 3))
        .extracting(SpanData::getStatus)
        .allMatch(status -> status.getStatusCode().equals(StatusData.error().getStatusCode()));
    assertThat(spans.toString()).contains("demo", "failed:").doesNotContain(SECRET);
  }

  @Test
  void sendsSpansToTheConfiguredCollector() throws IOException, InterruptedException {
    BlockingQueue<String> received = new LinkedBlockingQueue<>();
    HttpServer collector =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    collector.createContext(
        "/v1/traces",
        exchange -> {
          byte[] body = exchange.getRequestBody().readAllBytes();
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
          received.add(new String(body, StandardCharsets.ISO_8859_1));
        });
    collector.start();
    try {
      ReconcileListener listener =
          TracingListener.configured(
                  "9.9.9",
                  Map.of(
                      "otel.exporter.otlp.endpoint",
                      "http://127.0.0.1:" + collector.getAddress().getPort(),
                      "otel.exporter.otlp.protocol",
                      "http/protobuf",
                      "otel.bsp.schedule.delay",
                      "10"))
              .orElseThrow();
      listener.onReconciled(failedReconcile());
      // The exporter can split the spans of one reconcile over several requests.
      List<String> expected = List.of("reconcile", "apply", "demo", "acko", "9.9.9");
      String exported = "";
      while (!expected.stream().allMatch(exported::contains)) {
        String request = received.poll(20, TimeUnit.SECONDS);
        assertThat(request).as("a request with the rest of %s", expected).isNotNull();
        exported += request;
      }
      assertThat(exported).doesNotContain(SECRET);
    } finally {
      collector.stop(0);
    }
  }

  @Test
  void invalidConfigurationDisablesTracing() {
    assertThat(TracingListener.configured("1", Map.of("otel.traces.exporter", "pigeon"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "PATH,/bin,false",
    "OTEL_SERVICE_NAME,acko,false",
    "OTEL_TRACES_EXPORTER,none,false",
    "OTEL_TRACES_EXPORTER,otlp,true",
    "OTEL_EXPORTER_OTLP_ENDPOINT,http://collector:4317,true",
    "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT,http://collector:4317,true"
  })
  void exporterOrEndpointEnablesTracing(String variable, String value, boolean enabled) {
    assertThat(TracingConfig.isEnabled(Map.of(variable, value))).isEqualTo(enabled);
    assertThat(TracingConfig.isEnabled(Map.of(variable, value, "OTEL_SDK_DISABLED", "true")))
        .isFalse();
  }

  private static long millis(long count) {
    return TimeUnit.MILLISECONDS.toNanos(count);
  }

  private static ReconcileReport failedReconcile() {
    ReconcilePlanner reconciler = new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);
    ReconcileDecision decision =
        reconciler.plan(Clusters.bare(Clusters.resource(Clusters.spec(3))), NOON);
    WriteStep first =
        decision.plan().steps().stream()
            .filter(WriteStep.Apply.class::isInstance)
            .findFirst()
            .orElseThrow();
    Instant seen = NOON.plusMillis(2);
    return new ReconcileReport(
        Clusters.KEY,
        Optional.of(decision),
        List.of(new StepRun(first, new StepOutcome.Failed(new Failure.Unexpected(SECRET)))),
        Optional.empty(),
        Optional.empty(),
        "",
        Duration.ofMillis(32),
        List.of(
            new CallTime(CallType.OBSERVE, NOON, seen),
            new CallTime(CallType.STEP, seen, NOON.plusMillis(32))));
  }
}
