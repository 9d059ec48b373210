package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.oracle.Exemption;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Copies;
import io.acko.domain.status.FaultTolerance;
import io.acko.domain.status.Headline;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes that once lost or reverted writes, under the client and oracles of the random runs. */
@SimulationTest
class HistoryScenarioTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);
  private static final Duration A_WHILE = Duration.ofMinutes(3);
  private static final long HALF_GIB = 512L << 20;

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7);
  private final HistoryLoad load = new HistoryLoad(cluster.env(), cluster.oracles());
  private final SpecBuilder spec = cluster.spec();

  @Test
  void restartKeepsRewrittenKeys() {
    spec.pvcs(true);
    create();

    spec.pullSecret("now");
    converge();

    end();
  }

  @Test
  @Tag("full")
  void historyOracleDetectsRewrittenKeysThatLoseByGeneration() {
    cluster.expectViolations("HistoryOracle");
    spec.pvcs(true).keep(true).conflictsByGeneration();
    create();

    spec.pullSecret("now");
    converge();

    end();
  }

  @ParameterizedTest(name = "recreated: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("full")
  void rackDoesNotReturnOnItsOldPvcs(boolean recreated) {
    spec.pvcs(true).retainPvcs(true).racks(3);
    create();
    spec.size(2).racks(2);
    converge();
    if (recreated) {
      cluster.env().user().deleteCluster();
      cluster.advance(A_WHILE);
    }

    spec.size(3).racks(3);
    request();

    assertThat(blocked().reason()).isEqualTo("StalePVC");
    new StatusFollower(cluster.env()).deleteStalePvcs();
    converge();
    end();
  }

  @Test
  @Tag("B206")
  @Tag("full")
  void fullClusterMovesToNewRacks() {
    spec.size(8).gracePeriodSeconds(2);
    create();

    spec.racks(2);
    converge();

    end();
  }

  @Test
  void newPodStartsNoServerWhileItReachesNoMember() {
    create();
    cluster
        .env()
        .aerospike()
        .mesh()
        .resolveNoNames(cluster.env().engine().now().plus(A_WHILE).plusSeconds(10).toEpochMilli());

    spec.size(4);
    request();

    assertThat(cluster.env().aerospike().mesh().running()).hasSize(3);
    converge();
    end();
  }

  @Test
  void scaleDownWaitsUntilTheEvictionThresholdIsRaised() {
    spec.expiration(true).storageEngine(evictingAt(25));
    create();
    load.addEvictable(1_000);
    cluster.env().aerospike().mesh().setRecordBytes(280_000);

    spec.size(2);
    request();

    assertThat(blocked().reason()).isEqualTo("CapacityThreshold");
    spec.dynamicConfig(true).storageEngine(evictingAt(50));
    converge();
    end();
  }

  @Test
  @Tag("full")
  void replicationFactorThatWouldEvictIsNotRaisedWhileAMemberIsAway() {
    spec.expiration(true).storageEngine(evictingAt(25));
    create();
    load.addEvictable(1_000);
    cluster.env().aerospike().mesh().setRecordBytes(280_000);
    spec.replicationFactor(3);
    request();

    cluster.deletePod(cluster.pods().getFirst().name());
    cluster.advance(A_WHILE);

    assertThat(cluster.env().aerospike().mesh().running())
        .isNotEmpty()
        .allMatch(server -> server.setting("test", "replication-factor") == 2);
  }

  @Test
  void returningNodeAppliesTheEvictionThatItMissed() {
    // The test evicts acknowledged records by hand.
    cluster.expectViolations("HistoryOracle");
    spec.pvcs(true).keep(true).expiration(true);
    create();
    load.addEvictable(100);
    cluster.advance(Duration.ofSeconds(10));

    cluster.deletePod(cluster.pods().getLast().name());
    cluster
        .withTimeout(TIMEOUT)
        .await(() -> cluster.env().aerospike().mesh().running().size() == 2);
    evictRecordsThatExpireWithin(Duration.ofDays(30));
    cluster.advance(A_WHILE);

    assertThat(cluster.env().aerospike().mesh().running())
        .hasSize(3)
        .allMatch(server -> server.namespaces().getFirst().record("evictable-0").isEmpty())
        .allMatch(server -> server.namespaces().getFirst().evicted() > 0);
  }

  @ParameterizedTest(name = "hibernates: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("full")
  void serversStopOnlyAfterTheCutoffOfAnEvictionIsRemoved(boolean hibernates) {
    spec.size(hibernates ? 3 : 1).pvcs(true).expiration(true);
    cluster.startOperator();
    converge();
    evictRecordsThatExpireWithin(Duration.ofDays(30));
    load.begin();
    load.addEvictable(100);

    spec.pullSecret("now").hibernated(hibernates);
    cluster.env().user().edit(stored -> stored.with("spec", spec.build()));
    cluster.env().user().allowDataLoss(List.of());
    cluster.advance(A_WHILE);

    assertThat(blocked().reason()).isEqualTo("CapacityThreshold");
    new StatusFollower(cluster.env()).runInfoCommands();
    converge();
    spec.hibernated(false);
    converge();
    end();
  }

  static Stream<Consumer<SpecBuilder>> changesBesideSmallerMemory() {
    return Stream.of(
        spec -> spec.size(2), spec -> spec.size(3).replicationFactor(3), spec -> spec.racks(2));
  }

  @ParameterizedTest
  @MethodSource("changesBesideSmallerMemory")
  @Tag("full")
  void smallerMemoryWaitsUntilTheRecordsFit(Consumer<SpecBuilder> change) {
    spec.size(2).expiration(true).storageEngine(evictingAt(25));
    create();
    load.addEvictable(1_000);
    cluster.env().aerospike().mesh().setRecordBytes(150_000);
    cluster.advance(A_WHILE);

    change.accept(spec.extraBytes(-HALF_GIB));
    request();

    assertThat(blocked().reason()).isEqualTo("SpecWouldLoseData");
    cluster.env().aerospike().mesh().setRecordBytes(50_000);
    converge();
    end();
  }

  static Stream<Arguments> editsOfAHibernatedCluster() {
    Consumer<SpecBuilder> harmless = spec -> spec.protoFdMax(15_001);
    Consumer<SpecBuilder> largerFiles = spec -> spec.extraBytes(HALF_GIB);
    Consumer<SpecBuilder> newRack = spec -> spec.size(6).racks(2).rackWithOwnFiles(2);

    Consumer<SpecBuilder> moreReplicas = spec -> spec.replicationFactor(3);
    return Stream.of(
        argumentSet("revert of larger files", largerFiles, harmless),
        argumentSet("revert of a rack with its own files", newRack, harmless),
        argumentSet("more replicas", harmless, moreReplicas));
  }

  @ParameterizedTest
  @MethodSource("editsOfAHibernatedCluster")
  @Tag("full")
  void unsafeEditWaitsUntilTheClusterHasResumed(
      Consumer<SpecBuilder> interrupted, Consumer<SpecBuilder> unsafe) {
    UnaryOperator<SpecBuilder> initial =
        one -> one.racks(1).pvcs(true).expiration(true).storageEngine(evictingAt(25));
    initial.apply(spec);
    create();
    cluster.edit(interrupted);
    cluster.withTimeout(TIMEOUT).await(this::hasUnreadyPod);
    spec.hibernated(true);
    converge();

    cluster.env().user().wipeStatus();
    SpecBuilder edited = initial.apply(new SpecBuilder());
    unsafe.accept(edited);
    cluster.env().user().edit(stored -> stored.with("spec", edited.build()));
    cluster.withTimeout(TIMEOUT).await(this::resumesOrRejectsSmallerFiles);
    cluster.advance(A_WHILE);

    spec.hibernated(false);
    converge();
    end();
  }

  @Test
  @Tag("full")
  void rackIsRemovedAndTheFactorLoweredAfterTheResume() {
    spec.size(4).racks(2).rackWithOwnFiles(2).replicationFactor(3).pvcs(true);
    create();
    spec.hibernated(true);
    converge();

    spec.size(2).racks(1).replicationFactor(2).hibernated(false);
    converge();

    end();
  }

  /** Validation compares with the spec with which the cluster stopped, also without a status. */
  private boolean resumesOrRejectsSmallerFiles() {
    String error = cluster.status().lastReconcileError();
    return !cluster.env().user().pods().isEmpty() || error.contains("cannot be reduced");
  }

  private boolean hasUnreadyPod() {
    return cluster.env().user().pods().stream().anyMatch(pod -> !pod.pod().ready());
  }

  private void evictRecordsThatExpireWithin(Duration ttl) {
    cluster
        .env()
        .aerospike()
        .info(
            cluster.env().user().pods().getFirst().key(),
            "eviction-reset:namespace=test;ttl=" + ttl.toSeconds());
  }

  @Test
  void drainOfTheOnlyReplicaNeedsTheCommandInTheStatus() {
    spec.replicationFactor(1);
    create();
    cluster.advance(Duration.ofSeconds(10));
    NodeFaults machines = new NodeFaults(cluster.env());
    assertThat(machines.drain(cluster.env().user().pods().getFirst())).isFalse();

    String command = Headline.lastResorts(cluster.status()).getFirst().command().orElseThrow();
    new ResourceFixtures(cluster.env())
        .annotate(DataLossOverride.ANNOTATION, command.substring(command.lastIndexOf('=') + 1));
    cluster.advance(Duration.ofSeconds(10));

    assertThat(machines.drain(cluster.env().user().pods().getFirst())).isTrue();
    cluster.advance(A_WHILE);
    assertThat(machines.drain(cluster.env().user().pods().getLast())).isFalse();
    end();
    assertThat(cluster.oracles().exemptions().counts()).containsKey(Exemption.USER_CONSENT);
  }

  @Test
  @Tag("full")
  void refillOfTwoNodesKeepsTheStorageAndSaysSo() {
    spec.size(2).pvcs(true).refill(true);
    create();

    spec.pullSecret("now");
    converge();

    end();
    assertThat(cluster.oracles().exemptions().counts()).containsKey(Exemption.REFILL_ABANDONED);
  }

  @Test
  @Tag("full")
  void clusterSurvivesAZoneOnceItHasMoreReplicasThanPodsInThatZone() {
    spec.size(6).racks(3).zones(true).pvcs(true);
    create();
    cluster.advance(A_WHILE);
    assertThat(tolerance().outageWithoutZones()).hasSize(3);
    assertThat(tolerance().summary()).contains("would stop serving without zone");

    spec.replicationFactor(3);
    converge();
    cluster.advance(A_WHILE);
    assertThat(tolerance().summary()).endsWith("survives the loss of any one zone");

    cluster.env().user().pods().stream()
        .filter(pod -> SimulatedKubernetes.zoneOf(pod.pod().node()).equals("east"))
        .forEach(new NodeFaults(cluster.env())::failNode);
    cluster.advance(A_WHILE);
    converge();

    end();
    assertThat(cluster.status().problem(Category.DATA_LOSS)).isEmpty();
    assertThat(cluster.oracles().exemptions().counts())
        .doesNotContainKeys(Exemption.ALL_REPLICAS_FAILED, Exemption.FAILURE_NOT_OBSERVED);
  }

  @Test
  @Tag("full")
  void sharedMachineIsAProblemOnceThereAreOthersUntilItsRemedyIsApplied() {
    List<String> all = cluster.env().kubernetes().nodes();
    cluster.env().kubernetes().useSingleMachine();
    create();
    assertThat(tolerance().lostWithNode()).containsEntry("host-a", 100);
    assertThat(cluster.status().problem(Reason.REPLICAS_ON_ONE_NODE)).isEmpty();

    cluster.env().kubernetes().setNodes(all);
    cluster.advance(A_WHILE);
    assertThat(cluster.status().problem(Reason.REPLICAS_ON_ONE_NODE)).isPresent();

    spec.override(
        spec.build()
            .overlaidBy(
                JsonObject.of(
                    "podSpec", JsonObject.build().put("multiPodPerHost", false).build())));
    converge();
    assertThat(tolerance().lostWithNode().values()).containsOnly(0);
    assertThat(cluster.status().problem(Reason.REPLICAS_ON_ONE_NODE)).isEmpty();
  }

  @Test
  @Tag("full")
  void falseClaimOfFaultToleranceIsAViolation() {
    cluster.expectViolations("FaultToleranceOracle");
    FaultTolerance claim =
        new FaultTolerance(
            new TreeMap<>(Map.of("host-a", 0)),
            new TreeMap<>(),
            List.of(),
            List.of(),
            new TreeMap<>());
    cluster
        .env()
        .operator()
        .injectedBug(
            InjectedBugs.alteringStatus(
                status -> status.toBuilder().faultTolerance(Optional.of(claim)).build()));
    cluster.env().kubernetes().useSingleMachine();
    create();
    request();

    end();
  }

  @Test
  void falseCountOfCopiesIsAViolation() {
    cluster.expectViolations("FaultToleranceOracle");
    Copies claim = new Copies.Counted(3, Copies.Medium.PERSISTENT, List.of());
    cluster
        .env()
        .operator()
        .injectedBug(
            InjectedBugs.alteringStatus(
                status -> status.toBuilder().copies(new TreeMap<>(Map.of("test", claim))).build()));
    create();
    request();

    end();
  }

  private FaultTolerance tolerance() {
    return cluster.status().faultTolerance().orElseThrow();
  }

  @Test
  @Tag("full")
  void exemptionWithoutItsNoticeIsAViolation() {
    cluster.expectViolations("ExemptionOracle");
    cluster
        .env()
        .operator()
        .injectedBug(InjectedBugs.alteringStatus(HistoryScenarioTest::withoutDataAtRisk));
    create();

    cluster.pods().forEach(pod -> cluster.deletePod(pod.name()));
    cluster.advance(A_WHILE);

    end();
  }

  private static ClusterStatus withoutDataAtRisk(ClusterStatus status) {
    SortedMap<ConditionType, Condition> conditions = new TreeMap<>(status.conditions());
    conditions.remove(ConditionType.DATA_AT_RISK);
    return status.toBuilder().conditions(conditions).build();
  }

  private static JsonObject evictingAt(int percent) {
    return JsonObject.build().put("evict-used-pct", percent).build();
  }

  private void create() {
    cluster.startOperator();
    converge();
    load.begin();
  }

  private void request() {
    cluster.edit(_ -> {});
    cluster.advance(A_WHILE);
  }

  private void converge() {
    cluster.edit(_ -> {});
    cluster.oracles().convergence().requireWithin(TIMEOUT);
  }

  private Condition blocked() {
    return cluster.status().trueCondition(ConditionType.DISRUPTION_BLOCKED).orElseThrow();
  }

  /** Unlike the final checks of every test, this also requires a closed breaker. */
  private void end() {
    cluster.advance(Duration.ofSeconds(30));
    cluster.oracles().ended();
  }
}
