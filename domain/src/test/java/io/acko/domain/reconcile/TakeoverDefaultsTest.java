package io.acko.domain.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.config.ConfigValidator;
import io.acko.domain.aerospike.config.ConflictResolution;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.RecordedDefaults;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.NamespaceSections;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the settings that a cluster from the Go operator gets without a restart. */
class TakeoverDefaultsTest {
  private static final String POLICY = "config/test/conflict-resolution-policy";
  private static final String MINIMUM = "service/min-cluster-size";
  private static final String SKEW = "statistics/cluster_clock_skew_ms";
  private static final String BY_TIME = "conflict-resolution-policy=last-update-time";
  private static final String WARNING = "[conflict-resolution-by-generation]";
  private static final String POD = "demo-0-1";
  private static final List<String> ALL = List.of("demo-0-0", POD, "demo-0-2");
  private static final ClusterDefaults ACKO = new ClusterDefaults("demo", 0);

  private final TestCluster cluster = fromAcko(Clusters.persistent(3));

  @Test
  void takeoverSetsBothAndRestartsNoPod() {
    ReconcileDecision decision = cluster.reconcile();

    assertThat(receivers(decision, BY_TIME)).isEqualTo(ALL);
    assertThat(receivers(decision, "min-cluster-size=2")).isEqualTo(ALL);
    assertThat(cluster.safety().revisions().outdated()).isEmpty();
    assertThat(entry(StartupFiles.BY_TIME_NAMESPACES)).contains("test\n");
    assertThat(entry(StartupFiles.MIN_CLUSTER_SIZE)).contains("2");
    assertThat(RecordedDefaults.of(cluster.observed()).clocksAgreed()).isTrue();
    assertThat(warnings()).doesNotContain(WARNING);
    assertThat(cluster.status().problems()).noneMatch(Problem::needsPerson);
  }

  @ParameterizedTest
  @CsvSource({SKEW + ", 1000", SKEW + ", unknown", "statistics/cluster_size, 2"})
  void keepsGenerationUntilAllClocksAreKnownToAgree(String fact, String value) {
    cluster.pod(POD).responses().set(fact, value);

    assertThat(receivers(cluster.reconcile(), BY_TIME)).isEmpty();
    assertThat(entry(StartupFiles.BY_TIME_NAMESPACES)).isEmpty();
    assertThat(warnings()).contains(WARNING);
  }

  @Test
  void absentPodMayHaveAnotherClock() {
    cluster.without(POD).joined("A1").reporting(POLICY, "generation");

    assertThat(receivers(cluster.reconcile(), BY_TIME)).isEmpty();
  }

  @Test
  void crashedServerGetsBothAgainWhateverTheClocksSayNow() {
    cluster.reconcile();
    cluster.withDefaults(RecordedDefaults.of(cluster.observed()));
    cluster.reporting(POLICY, "last-update-time").reporting(MINIMUM, "2").reporting(SKEW, "5000");
    assertThat(receivers(cluster.reconcile(), BY_TIME)).isEmpty();

    cluster.pod(POD).restartContainer();
    cluster.pod(POD).responses().set(POLICY, "generation");
    cluster.pod(POD).responses().set(MINIMUM, "1");
    ReconcileDecision decision = cluster.reconcile();

    assertThat(receivers(decision, BY_TIME)).containsExactly(POD);
    assertThat(receivers(decision, "min-cluster-size=2")).containsExactly(POD);
  }

  @Test
  void crashedServerGetsTheDynamicSettingsOfTheSpecAgain() {
    String limit = "service/proto-fd-max";
    TestCluster dynamic =
        fromAcko(
                edited(
                    Clusters.persistent(3),
                    "{enableDynamicConfigUpdate: true, aerospikeConfig: {service: {proto-fd-max: 20000}}}"))
            .reporting(limit, "20000");
    dynamic.pod("demo-0-2").responses().set(limit, "30000");

    List<WriteStep.RecordSettings> records = recordsOf(dynamic.reconcile());

    assertThat(records)
        .filteredOn(one -> one.settings().text().contains("service proto-fd-max"))
        .extracting(WriteStep.RecordSettings::pod)
        .as("a value that was set by hand is not recorded")
        .containsExactly("demo-0-0", POD);
    records.forEach(one -> dynamic.pod(one.pod()).marked(one.configHash(), one.settings()));
    assertThat(recordsOf(dynamic.reconcile())).isEmpty();

    dynamic.pod(POD).restartContainer();
    dynamic.pod(POD).responses().set(limit, "15000");
    assertThat(receivers(dynamic.reconcile(), "proto-fd-max=20000")).containsExactly(POD);
  }

  private static List<WriteStep.RecordSettings> recordsOf(ReconcileDecision decision) {
    return decision.plan().steps().stream()
        .filter(WriteStep.RecordSettings.class::isInstance)
        .map(WriteStep.RecordSettings.class::cast)
        .toList();
  }

  @Test
  void valuesOfTheSpecWin() {
    TestCluster chosen = fromAcko(withPolicy("generation"));
    chosen.withSpec(edited(chosen.spec(), "{aerospikeConfig: {service: {min-cluster-size: 1}}}"));

    ReconcileDecision decision = chosen.reconcile();

    assertThat(receivers(decision, BY_TIME)).isEmpty();
    assertThat(receivers(decision, "min-cluster-size=2")).isEmpty();
    assertThat(chosen.status().problem(Reason.CRASH_LOSES_SETTINGS)).isEmpty();
  }

  @Test
  void editsAreComparedWithTheAddedDefault() {
    ObjectNames names = cluster.observed().names();
    ServerConfig unset = ServerConfig.of(cluster.spec(), Rack.IMPLICIT);
    ServerConfig byGeneration = ServerConfig.of(withPolicy("generation"), Rack.IMPLICIT);
    ServerConfig byTime = ServerConfig.of(withPolicy("last-update-time"), Rack.IMPLICIT);

    assertThat(unset.changeTo(byGeneration, names, cluster.spec()).changes()).hasSize(1);
    assertThat(byTime.changeTo(unset, names, cluster.spec()).changes()).isEmpty();
  }

  @Test
  void minimumEndsWithItsReason() {
    cluster.reconcile();
    cluster.reporting(MINIMUM, "2");
    cluster.withSpec(edited(cluster.spec(), "{lifecycle: {cacheNamespaces: [test]}}"));

    assertThat(receivers(cluster.reconcile(), "min-cluster-size=1")).isEqualTo(ALL);
  }

  @Test
  void warnsOnlyOfPodsWithoutTheOwnTemplate() {
    TestCluster restarted =
        TestCluster.stable(Clusters.persistent(3)).withPvcs().withDefaults(ACKO);
    restarted.reconcile();
    assertThat(restarted.status().problem(Reason.CRASH_LOSES_SETTINGS)).isEmpty();

    restarted.pod(POD).createdByAcko();
    restarted.reconcile();

    assertThat(restarted.status().problem(Reason.CRASH_LOSES_SETTINGS).orElseThrow().message())
        .contains("min-cluster-size in demo-0-1, and conflict-resolution-policy in demo-0-1.");
  }

  @Test
  void defaultTtlNeedsAnNsupPeriodOnlyWhereTheOperatorAddsNone() {
    JsonObject spec = Clusters.persistent(3).document();
    JsonObject config =
        NamespaceSections.change(
            spec.map("aerospikeConfig"), one -> one.with("default-ttl", JsonValue.of("30d")));
    ClusterSpec withTtl = ClusterSpec.read(spec.with("aerospikeConfig", config));

    assertThat(ConfigValidator.findings(withTtl, new ObjectNames(Clusters.KEY, ACKO)))
        .anyMatch(finding -> finding.rule().equals("config-ttl-without-nsup"));
    assertThat(ConfigValidator.findings(withTtl, new ObjectNames(Clusters.KEY)))
        .noneMatch(finding -> finding.rule().equals("config-ttl-without-nsup"));
  }

  @Test
  void ownClusterIsLeftAsItIs() {
    TestCluster own =
        TestCluster.stable(Clusters.persistent(3)).withPvcs().reporting(POLICY, "generation");

    assertThat(receivers(own.reconcile(), BY_TIME)).isEmpty();
    assertThat(own.observed().configMapEntry(0, StartupFiles.BY_TIME_NAMESPACES)).isEmpty();
    assertThat(RecordedDefaults.of(own.observed()).clocksAgreed()).isFalse();
  }

  private static TestCluster fromAcko(ClusterSpec spec) {
    TestCluster cluster = TestCluster.stable(spec).withPvcs().withDefaults(ACKO);
    cluster.podNames().forEach(pod -> cluster.pod(pod).createdByAcko());
    return cluster.reporting(POLICY, "generation").reporting(MINIMUM, "1");
  }

  private static ClusterSpec withPolicy(String policy) {
    JsonObject spec = Clusters.persistent(3).document();
    return ClusterSpec.read(
        spec.with(
            "aerospikeConfig",
            NamespaceSections.change(
                spec.map("aerospikeConfig"),
                namespace -> namespace.with(ConflictResolution.SETTING, JsonValue.of(policy)))));
  }

  private static ClusterSpec edited(ClusterSpec spec, String patch) {
    return ClusterSpec.read(spec.document().overlaidBy(Doc.of(patch)));
  }

  private Optional<String> entry(String key) {
    return cluster.observed().configMapEntry(0, key);
  }

  private String warnings() {
    return cluster.status().problem(Reason.VALIDATION_WARNING).orElseThrow().message();
  }

  private static List<String> receivers(ReconcileDecision decision, String assignment) {
    return decision.plan().steps().stream()
        .flatMap(
            step ->
                step instanceof WriteStep.SendInfoCommands send && sets(send, assignment)
                    ? send.nodes().stream()
                    : Stream.empty())
        .map(AerospikeEndpoint::pod)
        .toList();
  }

  private static boolean sets(WriteStep.SendInfoCommands send, String assignment) {
    return send.commands().stream()
        .anyMatch(
            command ->
                (command instanceof AdminCommand.SetConfig(SetConfigCommand change)
                        && change.text().endsWith(assignment))
                    || (command instanceof AdminCommand.CorrectMinClusterSize(int size)
                        && assignment.equals("min-cluster-size=" + size)));
  }
}
