package io.acko.adapters.observability.tracing;

import io.acko.adapters.observability.summary.ReconcileSummary;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.CallTime;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.CallType;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.StepRun;
import io.acko.domain.failure.Failure;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.resources.Resource;
import java.time.Instant;
import java.util.Iterator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports each reconcile as a span. Each call to an adapter, such as a write to Kubernetes, is a
 * child span. Spans contain object names but never object content.
 */
public final class TracingListener implements ReconcileListener {
  private static final Logger LOG = LoggerFactory.getLogger(TracingListener.class);
  private static final AttributeKey<String> NAMESPACE =
      AttributeKey.stringKey("k8s.namespace.name");
  private static final AttributeKey<String> CLUSTER = AttributeKey.stringKey("acko.cluster");
  private static final AttributeKey<String> MODE = AttributeKey.stringKey("acko.mode");
  private static final AttributeKey<String> OUTCOME = AttributeKey.stringKey("acko.outcome");
  private static final AttributeKey<String> OBJECT = AttributeKey.stringKey("acko.object");

  private final Tracer tracer;

  TracingListener(Tracer tracer) {
    this.tracer = tracer;
  }

  /**
   * Creates a listener from the {@code OTEL_} environment variables. If they are invalid, logs a
   * warning and returns empty.
   *
   * @param defaults properties that apply where no variable is set
   */
  public static Optional<ReconcileListener> configured(
      String version, Map<String, String> defaults) {
    try {
      var sdk =
          AutoConfiguredOpenTelemetrySdk.builder()
              .addPropertiesSupplier(() -> Map.of("otel.service.name", "acko"))
              .addPropertiesSupplier(() -> defaults)
              // Only traces are exported over OTLP.
              .addPropertiesCustomizer(
                  _ -> Map.of("otel.metrics.exporter", "none", "otel.logs.exporter", "none"))
              .addResourceCustomizer((found, _) -> found.merge(version(version)))
              .build()
              .getOpenTelemetrySdk();
      return Optional.of(new TracingListener(sdk.getTracer("io.acko")));
    } catch (RuntimeException e) {
      LOG.warn(
          "Tracing is disabled because the OTEL_ environment variables are invalid: {}",
          e.getMessage());
      return Optional.empty();
    }
  }

  private static Resource version(String version) {
    return Resource.create(Attributes.of(AttributeKey.stringKey("service.version"), version));
  }

  @Override
  public void onReconciled(ReconcileReport report) {
    if (report.calls().isEmpty()) {
      return;
    }
    Instant start = report.calls().getFirst().start();
    ReconcileSummary summary = ReconcileSummary.of(report);
    Span root =
        tracer
            .spanBuilder("reconcile")
            .setNoParent()
            .setStartTimestamp(start)
            .setAttribute(NAMESPACE, report.key().namespace())
            .setAttribute(CLUSTER, report.key().name())
            .setAttribute(MODE, summary.mode())
            .setAttribute(OUTCOME, summary.outcome().text())
            .startSpan();
    summary.failure().ifPresent(failure -> fail(root, failure));
    Iterator<StepRun> steps = report.steps().iterator();
    for (CallTime call : report.calls()) {
      addCallSpan(call, steps, Context.root().with(root));
    }
    root.end(start.plus(report.took()));
  }

  private void addCallSpan(CallTime call, Iterator<StepRun> steps, Context root) {
    String name = call.type().name().toLowerCase(Locale.ROOT);
    Span span =
        tracer
            .spanBuilder(name)
            .setParent(root)
            .setSpanKind(SpanKind.CLIENT)
            .setStartTimestamp(call.start())
            .startSpan();
    if (call.type() == CallType.STEP && steps.hasNext()) {
      describe(span, steps.next());
    }
    span.end(call.end());
  }

  private static void describe(Span span, StepRun run) {
    span.updateName(ReconcileSummary.verb(run.step()));
    span.setAttribute(OBJECT, run.step().target().toString());
    span.setAttribute(OUTCOME, ReconcileSummary.outcomeText(run.outcome()));
    if (run.outcome() instanceof StepOutcome.Failed(Failure failure)) {
      fail(span, failure);
    }
  }

  /** Records only the reason, because the message may quote object content. */
  private static void fail(Span span, Failure failure) {
    span.setStatus(StatusCode.ERROR, failure.reason().text());
  }

  @Override
  public void onRemoved(ClusterKey key) {
    // No per-cluster state to remove.
  }
}
