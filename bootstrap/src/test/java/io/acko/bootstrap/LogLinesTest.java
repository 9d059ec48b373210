package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import com.google.inject.AbstractModule;
import com.google.inject.Guice;
import com.google.inject.TypeLiteral;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.observability.ObservabilityModule;
import io.acko.adapters.observability.http.HealthCheck;
import io.acko.adapters.observability.metrics.ApiRequests;
import io.acko.adapters.observability.metrics.BackupCache;
import io.acko.adapters.observability.metrics.UnreadableObjects;
import io.acko.adapters.observability.metrics.WatchAges;
import io.acko.application.port.runtime.CronCalendar;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.ReconcileExecutor.WorkQueueState;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.StepRun;
import io.acko.bootstrap.config.LogSetup;
import io.acko.bootstrap.config.OperatorSettings.LogFormat;
import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ResourceVersion;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests the operator's JSON log format. */
class LogLinesTest {
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();
  private final Logger logger = (Logger) LoggerFactory.getLogger("io.acko.reconcile");
  private final OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
  private final ReconcileListener listener = listener();

  private static ReconcileListener listener() {
    return Guice.createInjector(
            new ObservabilityModule(0, "1.0"),
            new AbstractModule() {
              @Override
              protected void configure() {
                bind(UnreadableObjects.class).toInstance(List::of);
                bind(Executor.class).toInstance(Thread::startVirtualThread);
                bind(WatchAges.class).toInstance(TreeMap::new);
                bind(ApiRequests.class).toInstance(_ -> {});
                bind(BackupCache.class).toInstance(_ -> new Reading.Known<>(List.of()));
                bind(CronCalendar.class).toInstance((_, _, after) -> new Reading.Known<>(after));
                bind(LeaderStatus.class).toInstance(() -> true);
                bind(new TypeLiteral<Supplier<WorkQueueState>>() {})
                    .toInstance(() -> new WorkQueueState(0, 0, 0, Duration.ZERO, Duration.ZERO));
                bind(HealthCheck.class)
                    .toInstance(
                        new HealthCheck() {
                          @Override
                          public Optional<String> livenessFailure() {
                            return Optional.empty();
                          }

                          @Override
                          public Optional<String> readinessFailure() {
                            return Optional.empty();
                          }
                        });
              }
            })
        .getInstance(ReconcileListener.class);
  }

  @BeforeEach
  void captureLog() {
    LoggerContext context = logger.getLoggerContext();
    appender.setContext(context);
    appender.setEncoder(LogSetup.encoder(LogFormat.JSON, context));
    appender.setOutputStream(written);
    appender.start();
    logger.setLevel(Level.DEBUG);
    logger.addAppender(appender);
  }

  @AfterEach
  void stopCapturing() {
    logger.detachAppender(appender);
    logger.setLevel(null);
    appender.stop();
  }

  @Test
  void logsClusterReconcileIdAndStepsAsOneObject() throws Exception {
    JsonObject first = line(spec());
    JsonObject second = line(spec());
    assertThat(value(first, "namespace")).isEqualTo("data");
    assertThat(value(first, "name")).isEqualTo("demo");
    assertThat(Instant.parse(value(first, "ts"))).isAfter(Instant.EPOCH);
    assertThat(value(first, "outcome")).isEqualTo("failed");
    assertThat(value(first, "reason")).isEqualTo("Forbidden");
    assertThat(value(first, "steps")).contains("apply Service", "failed:Forbidden");
    assertThat(value(second, "reconcileID")).isNotEmpty().isNotEqualTo(value(first, "reconcileID"));
    assertThat(first.text("level")).contains("warn");
    assertThat(first.text("msg").orElseThrow()).startsWith("Reconcile failed: ");
  }

  @Test
  void doesNotLogObjectContents() throws Exception {
    JsonObject env =
        JsonObject.build().put("name", "PASSWORD").put("value", "hunter2-of-a-variable").build();
    JsonObject secret =
        spec()
            .with(
                "podSpec",
                JsonObject.build()
                    .put(
                        "aerospikeContainer",
                        JsonObject.build().put("env", JsonArray.of(env)).build())
                    .build());
    line(secret);
    assertThat(written.toString(StandardCharsets.UTF_8))
        .contains("StatefulSet")
        .doesNotContain("hunter2");
  }

  @Test
  void escapesLineBreaks() throws Exception {
    line(spec());
    assertThat(written.toString(StandardCharsets.UTF_8).lines()).hasSize(1);
  }

  @Test
  void logsAProblemOnlyWhenItStartsAndEnds() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.reconcile();
    cluster.pod("demo-0-1").server(ServerContainerState.ENDED);
    log(cluster);
    log(cluster);
    cluster.pod("demo-0-1").server(ServerContainerState.READY);
    log(cluster);

    assertThat(written.toString(StandardCharsets.UTF_8).lines())
        .filteredOn(line -> line.contains("MemberLeft"))
        .satisfiesExactly(
            start -> assertThat(start).contains("\"warn\"", "demo-0-1"),
            end -> assertThat(end).contains("has ended"));
  }

  private void log(TestCluster cluster) {
    ReconcileDecision decision = cluster.later(Duration.ofMinutes(1)).reconcile();
    listener.onReconciled(
        new ReconcileReport(
            Clusters.KEY,
            Optional.of(decision),
            List.of(),
            Optional.of(cluster.lastResult()),
            Optional.of(new StepOutcome.Done(ResourceVersion.ZERO)),
            "",
            Duration.ZERO,
            List.of()));
  }

  private static JsonObject spec() {
    return Clusters.specDocument(3);
  }

  /** Logs a reconcile of a new cluster whose writes all fail with a two-line message. */
  private JsonObject line(JsonObject spec) throws Exception {
    ReconcilePlanner reconciliation = new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);
    ReconcileDecision decision =
        reconciliation.plan(
            Clusters.bare(Clusters.resource(ClusterSpec.read(spec))), Clusters.NOON);
    StepOutcome rejected =
        new StepOutcome.Failed(new Failure.Rejected(FailureReason.FORBIDDEN, "no\nno"));
    written.reset();
    listener.onReconciled(
        new ReconcileReport(
            Clusters.KEY,
            Optional.of(decision),
            decision.plan().steps().stream().map(step -> new StepRun(step, rejected)).toList(),
            Optional.empty(),
            Optional.empty(),
            "",
            Duration.ofMillis(20),
            List.of()));
    return YamlCodec.read("line", written.toString(StandardCharsets.UTF_8)).getFirst().object();
  }

  private static String value(JsonObject line, String key) {
    return line.text(key).orElse("");
  }
}
