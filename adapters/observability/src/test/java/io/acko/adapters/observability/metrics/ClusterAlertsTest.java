package io.acko.adapters.observability.metrics;

import static io.acko.adapters.observability.metrics.Promtool.FIRING;
import static io.acko.adapters.observability.metrics.Promtool.ever;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObjectLookup;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.status.AlertRunbooks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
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

  /** The scrape targets: the operator and each pod's exporter. */
  private record Targets(ScrapeRecording operator, List<ScrapeRecording> servers) {

    static Targets stable() {
      return new Targets(
          new ScrapeRecording(),
          IntStream.range(0, 3).mapToObj(pod -> ScrapeRecording.ofExporter(pod, 3)).toList());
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
              all -> all.first().with("aerospike_namespace_data_used_pct.*\"cold\"", since(60, 59)),
              "AerospikeHighMemoryUsage",
              all -> all.first().with("aerospike_namespace_data_used_pct.*\"hot\"", since(60, 59)),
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
  void usageAlertsFollowTheLimitOfTheNamespace() throws IOException, InterruptedException {
    Targets targets = Targets.stable();
    String limit = "aerospike_namespace_storage_engine_stop_writes_used_pct.*";
    targets.first().with(limit + "\"cold\"", 55).with(limit + "\"hot\"", 0);
    targets.others(one -> one.with(limit, 90).with("aerospike_namespace_data_used_pct", 70));
    promtool().expectOnly("AerospikeHighDiskUsage", 1).verify(targets.all());
  }

  /** A hung server makes some scrapes time out, and others report that it is down. */
  @Test
  void hungServerFiresNodeDown() throws IOException, InterruptedException {
    Targets targets = Targets.stable();
    targets.first().with("aerospike_node_up", 0).up(at -> (double) (at.toMinutes() % 2));
    promtool().expectOnly("AerospikeNodeDown", 1).verify(targets.all());
  }

  @Test
  void equalHalvesFireACriticalAlertWithoutTheOperator() throws IOException, InterruptedException {
    promtool()
        .expectOnly("AerospikeClusterSizeMismatch", 2)
        .expectData("ALERTS{alertstate='firing', severity='critical'}")
        .verify(ScrapeRecording.ofExporter(0, 1), ScrapeRecording.ofExporter(1, 1));
  }

  @Test
  void openBreakerIsReportedOnceWithBothRuleSets() throws IOException, InterruptedException {
    Targets targets = Targets.stable();
    targets
        .operator()
        .with("acko_circuit_breaker_active" + DEMO, since(1, 0))
        .with("acko_circuit_breaker_state" + DEMO, since(2, 0));
    verify(targets, withOperatorRules(LONG).expectOnly("AerospikeCircuitBreakerOpen", 1));
  }

  @Test
  void routineUpgradeFiresNoAlertOfEitherRuleSet() throws IOException, InterruptedException {
    RoutineUpgrade upgrade = RoutineUpgrade.copying();
    Targets targets = new Targets(upgrade.operator(), upgrade.exporters());

    verify(
        targets,
        withOperatorRules(Duration.ofMinutes(150))
            .expectNoAlert()
            .expectData("count(" + ever("aerospike_node_up == 0") + ") == 6")
            .expectData(ever("aerospike_namespace_data_used_pct >= 60"))
            .expectData("acko_cluster_condition{type='Ready'} == 1"));
  }

  @Test
  void upgradeThatHoldsMigrationsFiresOnlyTheStandingAlert()
      throws IOException, InterruptedException {
    RoutineUpgrade upgrade = RoutineUpgrade.holding();

    verify(
        new Targets(upgrade.operator(), upgrade.exporters()),
        withOperatorRules(Duration.ofMinutes(150))
            .expectOnly("AerospikeNoRoomForNodeLoss", 1)
            .expectData("count(" + ever("aerospike_node_up == 0") + ") == 3")
            .expectData(ever("acko_cluster_problem{reason='MigrationsHeld'}") + " > 50")
            .expectData("acko_cluster_condition{type='Ready'} == 1"));
  }

  @Test
  void hibernationAndSlowResumeFireNoAlert() throws IOException, InterruptedException {
    SlowResume resume = new SlowResume();

    verify(
        new Targets(resume.operator(), resume.exporters()),
        withOperatorRules(Duration.ofMinutes(120))
            .expectNoAlert()
            .expectData(ever("acko_cluster_desired_pods == 0 and acko_cluster_phase == 13"))
            .expectData(ever("acko_cluster_problem{reason='Resuming'}") + " > 50")
            .expectData("acko_cluster_phase == 2"));
  }

  @Test
  void stableClusterFiresNoAlert() throws IOException, InterruptedException {
    assertThat(alerts()).hasSameElementsAs(SCENARIOS.keySet());
    verify(Targets.stable(), promtool().expectNoAlert());
  }

  @Test
  void alertsOfBothRuleSetsLinkToTheirRunbooks() throws IOException {
    String file = AlertRunbooks.PAGE.substring(AlertRunbooks.PAGE.indexOf("bootstrap/"));
    List<String> headings =
        Files.readAllLines(Path.of("../..", file)).stream()
            .filter(line -> line.startsWith("### "))
            .map(line -> line.substring("### ".length()))
            .toList();
    List<JsonObject> rules = Promtool.rulesIn(bothRuleSets()).toList();

    assertThat(rules)
        .extracting(rule -> rule.text("alert").orElseThrow())
        .containsExactlyInAnyOrderElementsOf(headings);
    for (JsonObject rule : rules) {
      String anchor = rule.text("alert").orElseThrow().toLowerCase(Locale.ROOT);
      assertThat(rule.text("annotations", "runbook_url"))
          .contains(AlertRunbooks.PAGE + "#" + anchor);
    }
  }

  private Promtool withOperatorRules(Duration duration) {
    return new Promtool(directory, bothRuleSets(), duration);
  }

  private static JsonObject bothRuleSets() {
    List<JsonObject> groups =
        Stream.of(OperatorAlertsTest.RULES, RULES)
            .flatMap(spec -> spec.list("groups").maps().stream())
            .toList();
    return JsonObject.of("groups", JsonArray.of(groups));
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

  private static ToDoubleFunction<Duration> since(double then, double before) {
    return at -> at.compareTo(BEGIN) < 0 ? before : then;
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
