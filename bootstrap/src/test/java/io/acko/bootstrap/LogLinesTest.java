package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import com.google.inject.AbstractModule;
import com.google.inject.Guice;
import io.acko.adapters.crd.yaml.YamlText;
import io.acko.adapters.observability.ObservabilityModule;
import io.acko.adapters.observability.http.HealthCheck;
import io.acko.adapters.observability.metrics.ApiRequests;
import io.acko.adapters.observability.metrics.PassQueue;
import io.acko.adapters.observability.metrics.WatchAges;
import io.acko.application.port.Leadership;
import io.acko.application.port.PassJournal;
import io.acko.application.port.PassJournal.PassReport;
import io.acko.application.port.PassJournal.PassReport.StepRun;
import io.acko.bootstrap.config.LogSetup;
import io.acko.bootstrap.config.OperatorSettings.LogFormat;
import io.acko.domain.Clusters;
import io.acko.domain.breaker.BreakerPolicy;
import io.acko.domain.cluster.ClusterSpec;
import io.acko.domain.decision.Decision;
import io.acko.domain.decision.StepOutcome;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.reconciliation.Reconciliation;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The lines of a running operator, as a program reads them. */
class LogLinesTest {
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();
  private final Logger logger = (Logger) LoggerFactory.getLogger("io.acko.pass");
  private final OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
  private final PassJournal journal = journal();

  private static PassJournal journal() {
    return Guice.createInjector(
            new ObservabilityModule(0, "1.0"),
            new AbstractModule() {
              @Override
              protected void configure() {
                bind(WatchAges.class).toInstance(TreeMap::new);
                bind(ApiRequests.class).toInstance(_ -> {});
                bind(Leadership.class).toInstance(() -> true);
                bind(PassQueue.class)
                    .toInstance(
                        () -> new PassQueue.Standing(0, 0, 0, Duration.ZERO, Duration.ZERO));
                bind(HealthCheck.class)
                    .toInstance(
                        new HealthCheck() {
                          @Override
                          public Optional<String> illness() {
                            return Optional.empty();
                          }

                          @Override
                          public Optional<String> unreadiness() {
                            return Optional.empty();
                          }
                        });
              }
            })
        .getInstance(PassJournal.class);
  }

  @BeforeEach
  void listen() {
    LoggerContext context = logger.getLoggerContext();
    appender.setContext(context);
    appender.setEncoder(LogSetup.encoder(LogFormat.JSON, context));
    appender.setOutputStream(written);
    appender.start();
    logger.setLevel(Level.DEBUG);
    logger.addAppender(appender);
  }

  @AfterEach
  void listenNoMore() {
    logger.detachAppender(appender);
    logger.setLevel(null);
    appender.stop();
  }

  @Test
  void aLineIsOneObjectThatNamesTheClusterThePassAndEachStep() throws Exception {
    MapValue first = line(spec());
    MapValue second = line(spec());
    assertThat(value(first, "cluster")).isEqualTo("data/demo");
    assertThat(value(first, "outcome")).isEqualTo("failed");
    assertThat(value(first, "reason")).isEqualTo("Forbidden");
    assertThat(value(first, "steps")).contains("apply Service", "failed:Forbidden");
    assertThat(Long.parseLong(value(second, "pass")))
        .isEqualTo(Long.parseLong(value(first, "pass")) + 1);
    assertThat(first.text("level")).contains("WARN");
    assertThat(first.text("formattedMessage").orElseThrow()).startsWith("Pass failed: ");
  }

  @Test
  void whatIsWrittenIntoObjectsIsNotWrittenIntoTheLog() throws Exception {
    MapValue env =
        MapValue.build().put("name", "PASSWORD").put("value", "hunter2-of-a-variable").build();
    MapValue secret =
        spec()
            .with(
                "podSpec",
                MapValue.build()
                    .put(
                        "aerospikeContainer",
                        MapValue.build().put("env", ListValue.of(env)).build())
                    .build());
    line(secret);
    assertThat(written.toString(StandardCharsets.UTF_8))
        .contains("StatefulSet")
        .doesNotContain("hunter2");
  }

  @Test
  void aLineBreakInAMessageBreaksNoLine() throws Exception {
    line(spec());
    assertThat(written.toString(StandardCharsets.UTF_8).lines()).hasSize(1);
  }

  private static MapValue spec() {
    return Clusters.specDocument(3);
  }

  /** A pass that makes a new cluster and is refused everything, with a message of two lines. */
  private MapValue line(MapValue spec) throws Exception {
    Reconciliation reconciliation = new Reconciliation("test", BreakerPolicy.DEFAULT);
    Decision decision =
        reconciliation.decide(
            Clusters.bare(Clusters.resource(ClusterSpec.read(spec))), Clusters.NOON);
    StepOutcome refused =
        new StepOutcome.Failed(new Failure.Refused(FailureReason.FORBIDDEN, "no\nno"));
    written.reset();
    journal.passed(
        new PassReport(
            Clusters.KEY,
            Optional.of(decision),
            decision.plan().steps().stream().map(step -> new StepRun(step, refused)).toList(),
            Optional.empty(),
            Optional.empty(),
            "",
            Duration.ofMillis(20),
            List.of()));
    return YamlText.read("line", written.toString(StandardCharsets.UTF_8)).getFirst().object();
  }

  private static String value(MapValue line, String key) {
    return line.text(key).orElse("");
  }
}
