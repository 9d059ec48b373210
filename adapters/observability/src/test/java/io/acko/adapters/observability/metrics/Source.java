package io.acko.adapters.observability.metrics;

import io.acko.adapters.observability.metrics.PassQueue.Standing;
import io.acko.application.port.CertificateJournal.Term;
import io.acko.application.port.PassJournal.PassReport;
import io.acko.domain.Clusters;
import io.acko.domain.SmallWorld;
import io.acko.domain.cluster.ClusterSpec;
import io.acko.domain.decision.Decision;
import io.acko.domain.document.MapValue;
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

/** The real metrics of real passes over a cluster of three that is at rest, a scrape a minute. */
final class Source {
  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final MetricsJournal journal = new MetricsJournal(registry);
  private final SmallWorld world = SmallWorld.calm(3);

  Source() {
    ProcessGauges.register(
        registry, () -> new Standing(1, 0, 0, Duration.ZERO, Duration.ZERO), () -> true, "1.0.0");
    WatchGauges.register(registry, () -> new TreeMap<>(Map.of("Pod", Duration.ofSeconds(20))));
    RequestCounters.register(
        registry,
        row -> {
          row.tell("get", "pods", "200", 1000);
          row.tell("patch", "services", "403", 0);
          row.tell("list", "pods", "500", 0);
        });
    new CertificateGauges(registry)
        .used(
            new TreeMap<>(
                Map.of(
                    "serving", new Term(Clusters.NOON, Clusters.NOON.plus(Duration.ofDays(300))))));
    past();
  }

  /** Each counter has counted something, long ago. */
  private void past() {
    ClusterSpec good = world.spec();
    MapValue xdr = Clusters.config().with("xdr", MapValue.EMPTY);
    world.wanting(ClusterSpec.read(Clusters.specDocument(3).with("aerospikeConfig", xdr)));
    pass();
    world.wanting(good);
    for (int i = 0; i < 5; i++) {
      world.later(Duration.ofSeconds(60));
      pass();
    }
  }

  /** Another pass a minute later, and what is told then. */
  String next() {
    pass();
    String told = scrape();
    world.later(Recording.EVERY);
    return told;
  }

  private void pass() {
    Decision decision = world.pass();
    journal.passed(
        new PassReport(
            Clusters.KEY,
            Optional.of(decision),
            List.of(),
            Optional.of(world.settled()),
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
