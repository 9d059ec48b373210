package io.acko.adapters.observability.tracing;

import io.acko.adapters.observability.summary.ReconcileSummary;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.CallTime;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.Question;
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
 * Tells each pass as a trace: a span for the pass and below it one for each call, with the times
 * that the report has. Names of objects are in it, and nothing that is written into them.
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
   * One that sends to where the {@code OTEL_} variables say. Absent if they make no sense: that is
   * told, and clusters are looked after all the same.
   *
   * @param besides what holds where a variable is not set, by the names of its properties
   */
  public static Optional<ReconcileListener> configured(
      String version, Map<String, String> besides) {
    try {
      var sdk =
          AutoConfiguredOpenTelemetrySdk.builder()
              .addPropertiesSupplier(() -> Map.of("otel.service.name", "acko"))
              .addPropertiesSupplier(() -> besides)
              // Metrics are scraped, and the log is written to standard error.
              .addPropertiesCustomizer(
                  _ -> Map.of("otel.metrics.exporter", "none", "otel.logs.exporter", "none"))
              .addResourceCustomizer((found, _) -> found.merge(version(version)))
              .build()
              .getOpenTelemetrySdk();
      return Optional.of(new TracingListener(sdk.getTracer("io.acko")));
    } catch (RuntimeException unusable) {
      LOG.warn("There are no traces; the OTEL_ variables say: {}", unusable.getMessage());
      return Optional.empty();
    }
  }

  private static Resource version(String version) {
    return Resource.create(Attributes.of(AttributeKey.stringKey("service.version"), version));
  }

  @Override
  public void passed(ReconcileReport report) {
    if (report.calls().isEmpty()) {
      return;
    }
    Instant began = report.calls().getFirst().asked();
    ReconcileSummary summary = ReconcileSummary.of(report);
    Span pass =
        tracer
            .spanBuilder("reconcile")
            .setNoParent()
            .setStartTimestamp(began)
            .setAttribute(NAMESPACE, report.key().namespace())
            .setAttribute(CLUSTER, report.key().name())
            .setAttribute(MODE, summary.course())
            .setAttribute(OUTCOME, summary.outcome().text())
            .startSpan();
    summary.failure().ifPresent(failure -> fail(pass, failure));
    Iterator<StepRun> steps = report.steps().iterator();
    for (CallTime call : report.calls()) {
      tell(call, steps, Context.root().with(pass));
    }
    pass.end(began.plus(report.took()));
  }

  private void tell(CallTime call, Iterator<StepRun> steps, Context pass) {
    String name = call.question().name().toLowerCase(Locale.ROOT);
    Span span =
        tracer
            .spanBuilder(name)
            .setParent(pass)
            .setSpanKind(SpanKind.CLIENT)
            .setStartTimestamp(call.asked())
            .startSpan();
    if (call.question() == Question.STEP && steps.hasNext()) {
      describe(span, steps.next());
    }
    span.end(call.answered());
  }

  private static void describe(Span span, StepRun run) {
    span.updateName(ReconcileSummary.verb(run.step()));
    span.setAttribute(OBJECT, run.step().target().toString());
    span.setAttribute(OUTCOME, ReconcileSummary.outcomeText(run.outcome()));
    if (run.outcome() instanceof StepOutcome.Failed(Failure failure)) {
      fail(span, failure);
    }
  }

  /** By the reason alone: a message may repeat what was written. */
  private static void fail(Span span, Failure failure) {
    span.setStatus(StatusCode.ERROR, failure.reason().text());
  }

  @Override
  public void forgotten(ClusterKey key) {
    // A trace ends with its pass.
  }
}
