package io.acko.adapters.observability.metrics;

import static io.acko.adapters.observability.metrics.Promtool.FIRING;
import static io.acko.adapters.observability.metrics.Promtool.ever;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObjectLookup;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Evaluates the per-cluster PrometheusRule with promtool, on metrics of the exporter and the
 * operator.
 */
@Tag("full")
class ClusterAlertsTest {
  private static final ObjectNames NAMES = new ObjectNames(Clusters.KEY);
  private static final JsonObject RULES = rules();
  private static final String DEMO = "\\{name=\"demo\",namespace=\"data\"";
  private static final Duration LONG = Duration.ofMinutes(60);

  /** When the problem in a scenario starts. */
  private static final Duration BEGIN = Duration.ofMinutes(20);

  /**
   * Exporter output of one node of a stable three-node cluster, with one namespace in memory and
   * one on disk.
   */
  private static final String SCRAPE =
      """
      aerospike_node_up{build="8.1.0.0",cluster_name="demo",service="10.0.0.1:3000"} 1
      aerospike_node_stats_cluster_size{cluster_name="demo",service="10.0.0.1:3000"} 3
      aerospike_namespace_stop_writes{cluster_name="demo",ns="hot",service="10.0.0.1:3000",storage_engine="memory"} 0
      aerospike_namespace_stop_writes{cluster_name="demo",ns="cold",service="10.0.0.1:3000",storage_engine="device"} 0
      aerospike_namespace_data_used_pct{cluster_name="demo",ns="hot",service="10.0.0.1:3000",storage_engine="memory"} 0
      aerospike_namespace_data_used_pct{cluster_name="demo",ns="cold",service="10.0.0.1:3000",storage_engine="device"} 41
      """;

  /** The scrape targets: the operator and each pod's exporter. */
  private record Targets(ScrapeRecording operator, List<ScrapeRecording> servers) {

    static Targets stable() {
      return new Targets(
          new ScrapeRecording(),
          IntStream.range(0, 3).mapToObj(ClusterAlertsTest::exporter).toList());
    }

    ScrapeRecording first() {
      return servers.getFirst();
    }

    void others(Consumer<ScrapeRecording> edit) {
      servers.stream().skip(1).forEach(edit);
    }

    ScrapeRecording[] all() {
      return Stream.concat(Stream.of(operator), servers.stream()).toArray(ScrapeRecording[]::new);
    }
  }

  /** For each alert, a scenario that fires only that alert. */
  private static final Map<String, Consumer<Targets>> SCENARIOS =
      new TreeMap<>(
          Map.of(
              "AerospikeNodeDown",
              all -> {
                all.first().with("aerospike_node_up", since(0, 1));
                all.first().with("aerospike_node_stats_", since(Double.NaN, 3));
                all.first().with("aerospike_namespace_", since(Double.NaN, 0));
                all.others(one -> one.with("aerospike_node_stats_cluster_size", since(2, 3)));
              },
              "AerospikeNamespaceStopWrites",
              all -> all.first().with("aerospike_namespace_stop_writes.*\"hot\"", since(1, 0)),
              "AerospikeHighDiskUsage",
              all -> all.first().with("aerospike_namespace_data_used_pct.*\"cold\"", since(61, 60)),
              "AerospikeHighMemoryUsage",
              all -> all.first().with("aerospike_namespace_data_used_pct.*\"hot\"", since(61, 60)),
              "AerospikeReconcileStale",
              all -> all.operator().with("acko_next_reconcile_timestamp_seconds" + DEMO, soon()),
              "AerospikeClusterSizeMismatch",
              all -> {
                all.first().with("aerospike_node_stats_cluster_size", since(1, 3));
                all.others(one -> one.with("aerospike_node_stats_cluster_size", since(2, 3)));
              },
              "AerospikeOperatorCircuitBreakerActive",
              all -> all.operator().with("acko_circuit_breaker_active" + DEMO, since(1, 0))));

  @TempDir private Path directory;

  static Stream<String> alerts() {
    return Promtool.rulesIn(RULES).map(rule -> rule.text("alert").orElseThrow());
  }

  @ParameterizedTest
  @MethodSource("alerts")
  void eachScenarioFiresOnlyItsAlert(String alert) throws IOException, InterruptedException {
    Consumer<Targets> scenario = Objects.requireNonNull(SCENARIOS.get(alert), "no scenario");
    Targets targets = Targets.stable();
    scenario.accept(targets);
    int affectedNodes = alert.equals("AerospikeClusterSizeMismatch") ? 3 : 1;
    long minutesOfProblem = LONG.minus(BEGIN).toMinutes() + 1;

    verify(
        targets,
        promtool()
            .expectOnly(alert, affectedNodes)
            .expectData("count(ALERTS{alertstate='firing', cluster='demo'}) == " + affectedNodes)
            .expectEmpty(ever(FIRING + " offset " + minutesOfProblem + "m"))
            .expectValidAnnotations(alert));
  }

  @Test
  void rulesAreValid() throws IOException, InterruptedException {
    promtool().checkRules();
  }

  /** The other exporters still report the full cluster size. */
  @Test
  void unreachableExporterIsNotASizeMismatch() throws IOException, InterruptedException {
    Targets targets = Targets.stable();
    targets.first().up(since(0, 1));
    promtool().expectOnly("AerospikeNodeDown", 1).expectData(FIRING).verify(targets.all());
  }

  @Test
  void foreignNodeFiresSizeMismatch() throws IOException, InterruptedException {
    Targets targets = Targets.stable();
    targets.servers().forEach(one -> one.with("aerospike_node_stats_cluster_size", since(4, 3)));
    promtool().expectOnly("AerospikeClusterSizeMismatch", 3).verify(targets.all());
  }

  @Test
  void stableClusterFiresNoAlert() throws IOException, InterruptedException {
    assertThat(alerts()).hasSize(7);
    verify(Targets.stable(), promtool().expectNoAlert());
  }

  private Promtool promtool() {
    return new Promtool(directory, RULES, LONG);
  }

  /**
   * Prometheus renames the operator's {@code namespace} label unless {@code honor_labels} is set.
   */
  private static void verify(Targets targets, Promtool test)
      throws IOException, InterruptedException {
    test.verify(targets.all());
    targets.operator().renamingLabels();
    test.verify(targets.all());
  }

  /** A target as a ServiceMonitor defines it, with the Service as the job. */
  private static ScrapeRecording exporter(int number) {
    String service = NAMES.metricsService().name();
    return ScrapeRecording.of(
        "job=%s service=%s namespace=data pod=demo-0-%d instance=10.0.0.%d:9145"
            .formatted(service, service, number, number + 1),
        SCRAPE.replace("10.0.0.1:", "10.0.0." + (number + 1) + ':'));
  }

  private static ToDoubleFunction<Duration> since(double then, double before) {
    return at -> at.compareTo(BEGIN) < 0 ? before : then;
  }

  /** A reconcile time that passes without a reconcile. */
  private static double soon() {
    return (double) ScrapeRecording.BEGIN.plus(BEGIN).getEpochSecond();
  }

  /** The PrometheusRule that a reconcile creates. */
  private static JsonObject rules() {
    ClusterSpec spec =
        ClusterSpec.read(
            Clusters.specDocument(3)
                .overlaidBy(
                    Doc.of("{monitoring: {enabled: true, prometheusRule: {enabled: true}}}")));
    ObjectRef ref = NAMES.prometheusRule();
    TestCluster world =
        TestCluster.stable(spec)
            .withUnwatched(
                new UnwatchedResources(
                    new TreeMap<>(Map.of(ref, new ObjectLookup.Absent())),
                    new Reading.Unknown<>("not read"),
                    new TreeMap<>(),
                    Map.of(),
                    new Reading.Unknown<>("not queried"),
                    new TreeMap<>(),
                    new TreeMap<>()));
    world.reconcile();
    return world.observed().object(ref).orElseThrow().body().map("spec");
  }
}
