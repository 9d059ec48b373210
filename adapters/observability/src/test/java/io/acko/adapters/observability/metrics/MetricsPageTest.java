package io.acko.adapters.observability.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.acko.adapters.observability.metrics.Metric.Kind;
import io.acko.adapters.observability.metrics.Metric.Origin;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.Label;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** METRICS.md is what the code registers; run with {@code -Dpages.write=true} to write it anew. */
class MetricsPageTest {
  private static final Path PAGE = Path.of("../../bootstrap/docs/reference/metrics.md");

  @Test
  void thePageTellsWhatIsRegistered() throws IOException {
    assumeThat(Path.of("/proc/self/status"))
        .as("what is told of the process differs by the system, and the page tells of Linux")
        .exists();
    if (Boolean.getBoolean("pages.write")) {
      Files.writeString(PAGE, page());
    }
    assertThat(Files.readString(PAGE))
        .as("METRICS.md is older than the code; write it with -Dpages.write=true")
        .isEqualTo(page());
  }

  @Test
  void everyNameSaysItsUnitAndWhetherItIsATotal() {
    for (Metric metric : Metric.values()) {
      assertThat(metric.text().endsWith("_total"))
          .as(metric.text())
          .isEqualTo(metric.kind() == Kind.COUNTER);
      assertThat(metric.help()).as(metric.text()).isNotBlank();
    }
    assertThat(Arrays.stream(Metric.values()).map(Metric::text)).doesNotHaveDuplicates();
  }

  private static String page() {
    return """
    # Metrics

    Served at `/metrics` of `--telemetry-port` in Prometheus' format. Written from the code by `MetricsPageTest`.

    A series with the labels `namespace` and `name` is about one cluster and goes with it. What counts per reason or
    cause carries no cluster, so that the number of series stays bounded. Only the leader makes passes; a follower
    shows what is about the process alone. The histograms' bounds are 0.1 s, doubled nine times.

    ## With the peer's names

    %s
    ## The operator's own

    %s
    ## With the names of the library that the peer is made with

    For dashboards and alerts that are in use already. `name` and `controller` are always `%s`.

    %s
    ## Process and Java machine

    %s\
    """
        .formatted(
            table(rows(Origin.PEER)),
            table(rows(Origin.OWN)),
            Metric.CONTROLLER,
            table(rows(Origin.RUNTIME)),
            table(machine()));
  }

  private static String table(Stream<String> rows) {
    return rows.collect(
        Collectors.joining(
            "\n", "| Metric | Type | Labels | What it tells |\n| --- | --- | --- | --- |\n", "\n"));
  }

  private static Stream<String> rows(Origin origin) {
    return Arrays.stream(Metric.values())
        .filter(metric -> metric.origin() == origin)
        .map(
            metric ->
                row(
                    metric.text(),
                    metric.kind().name().toLowerCase(Locale.ROOT),
                    metric.labels(),
                    metric.help()));
  }

  private static Stream<String> machine() {
    PrometheusRegistry registry = new PrometheusRegistry();
    ProcessGauges.machine(registry);
    return registry.scrape().stream()
        .sorted(Comparator.comparing(one -> one.getMetadata().getPrometheusName()))
        .map(
            one ->
                row(
                    shown(one),
                    one.getClass().getSimpleName().replace("Snapshot", "").toLowerCase(Locale.ROOT),
                    one.getDataPoints().stream()
                        .flatMap(point -> point.getLabels().stream())
                        .map(Label::getName)
                        .distinct()
                        .sorted()
                        .toList(),
                    String.valueOf(one.getMetadata().getHelp())));
  }

  private static String shown(MetricSnapshot metric) {
    String name = metric.getMetadata().getPrometheusName();
    return switch (metric) {
      case CounterSnapshot _ -> name + "_total";
      case InfoSnapshot _ -> name + "_info";
      default -> name;
    };
  }

  private static String row(String name, String kind, List<String> labels, String help) {
    return "| `%s` | %s | %s | %s |"
        .formatted(
            name,
            kind,
            labels.stream().map(label -> "`" + label + "`").collect(Collectors.joining(", ")),
            help);
  }
}
