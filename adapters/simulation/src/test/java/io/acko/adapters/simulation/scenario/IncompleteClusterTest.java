package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.api.Pod;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.oracle.ProblemText;
import io.acko.adapters.simulation.scenario.driver.FieldEdit;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster on PVCs serves if every stored record has a running copy, and only then. */
@Tag("full")
@SimulationTest
class IncompleteClusterTest {
  private static final String MINIMUM = "min-cluster-size";
  private static final String INCOMPLETE = "ClusterIncomplete";
  private static final String OVERWRITTEN = "RecordsMayBeOverwritten";
  private static final String FIRST = "demo-0-0";
  private static final String SECOND = "demo-0-1";
  private static final String THIRD = "demo-0-2";

  /** Long enough for a recovery, and for the operator to observe it. */
  private static final Duration A_WHILE = Duration.ofMinutes(3);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7, MeshSettings.slow());
  private final SimulationEnvironment env = cluster.env();
  private final AccountLoad accounts = new AccountLoad(env, cluster.oracles());

  /** The pods that stay in their init container when they are recreated. */
  private final Set<String> delayed = new TreeSet<>();

  @Test
  void allPodsAreDeletedAndStartUnevenly() {
    start(3);
    restartUnevenly(this::deleteAllPods);
    assertRecoversUnharmed();
  }

  @Test
  void statefulSetIsScaledToZero() {
    start(3);
    restartUnevenly(
        () -> {
          // Otherwise the operator could restore the replicas before any pod has stopped.
          cluster.stopOperator();
          ObjectStore store = env.kubernetes().store();
          store.edit(
              StoreWriter.USER,
              pod(FIRST).key().sibling(Kinds.STATEFUL_SET, "demo-0"),
              WriteCondition.ANY,
              set -> set.with("spec", set.map("spec").with("replicas", JsonValue.of(0))));
          cluster.await(() -> servers().isEmpty()).startOperator();
        });
    assertRecoversUnharmed();
  }

  @Test
  void statefulSetIsDeleted() {
    start(3);
    restartUnevenly(() -> env.user().delete(Kinds.STATEFUL_SET, "demo-0"));
    assertRecoversUnharmed();
  }

  @Test
  void allPodsRestartWhileTheOperatorIsStopped() {
    start(3);
    cluster.stopOperator();
    restartUnevenly(this::deleteAllPods);
    cluster.await(() -> serving() == 3).startOperator();
    assertRecoversUnharmed();
  }

  @Test
  void clusterIsRecreatedOnItsPvcs() {
    cluster.spec().retainPvcs(true);
    start(3);
    restartUnevenly(
        () -> {
          env.user().deleteCluster();
          cluster.await(() -> env.user().isGone() && cluster.pods().isEmpty());
          env.user().applySpec();
        });
    assertRecoversUnharmed();
  }

  @Test
  void clusterIsRecreatedWhileOnePvcIsEmpty() {
    cluster.spec().retainPvcs(true);
    start(2);
    stop(FIRST, SECOND);
    replaceWithPvc(FIRST);
    cluster.advance(Duration.ofMinutes(1));
    deleteCluster();

    env.user().applySpec();

    assertRefusesService();
    assertThat(problem(INCOMPLETE).orElseThrow().message()).contains("It waits for " + SECOND);
    assertRecoversUnharmed();
  }

  @ParameterizedTest(name = "during the move: {0}")
  @ValueSource(booleans = {false, true})
  void clusterWithoutRacksIsRecreatedWithARack(boolean moving) {
    cluster.spec().retainPvcs(true);
    start(2);
    if (moving) {
      cluster.edit(spec -> spec.racks(1)).await(() -> serving() == 4);
    }
    deleteCluster();
    delayed.addAll(List.of(FIRST, SECOND));

    cluster.spec().racks(1);
    env.user().applySpec();

    assertRefusesService();
    assertRecoversUnharmed();
    assertThat(cluster.pods()).extracting(Pod::name).containsExactly("demo-1-0", "demo-1-1");
  }

  @ParameterizedTest(name = "{0} racks")
  @ValueSource(ints = {0, 1})
  void recreatedClusterWaitsUntilItsFormerRacksAreBack(int racks) {
    cluster.spec().retainPvcs(true).racks(2);
    start(4);
    deleteCluster();

    cluster.spec().racks(racks);
    env.user().applySpec();
    cluster.advance(A_WHILE);

    assertThat(cluster.pods()).isEmpty();
    assertThat(problem("SpecWouldLoseData").orElseThrow().advice().action()).contains("rack 2");
    new StatusFollower(env).restoreRacks();
    assertRecoversUnharmed();

    // The PVCs of a rack that was removed in order cause no wait.
    cluster.edit(spec -> spec.size(2).racks(1)).awaitReady();
    deleteCluster();
    env.user().applySpec();
    assertRecoversUnharmed();
  }

  private void deleteCluster() {
    env.user().deleteCluster();
    cluster.await(() -> env.user().isGone() && cluster.pods().isEmpty());
  }

  @Test
  @Tag("full")
  void clusterIsRecreatedWithFewerPodsThanPvcs() {
    cluster.spec().retainPvcs(true);
    start(4);
    deleteCluster();

    cluster.spec().size(2);
    env.user().applySpec();

    cluster.await(() -> serving() == 4);
    assertRecoversUnharmed();
    assertThat(cluster.pods()).hasSize(2);
  }

  @Test
  void secondServerIsDownDuringAHold() {
    startAndDrainUnderHold();
    crash(SECOND, Duration.ofSeconds(1));
    cluster.advance(Duration.ofMinutes(1));
    assertRecoversUnharmed();
  }

  /** The server that kept running has the writes that the drained pod has missed. */
  @Test
  void drainedPodReturnsDuringAHoldBeforeTheCrashedOne() {
    startAndDrainUnderHold();
    crash(SECOND, A_WHILE.multipliedBy(2));
    cluster.advance(Duration.ofSeconds(30));
    delayed.clear();
    cluster.advance(A_WHILE.multipliedBy(2));
    assertRecoversUnharmed();
  }

  /** The cluster has recovered without the drained pod, so that pod no longer counts. */
  @Test
  void drainedPodThatReturnsAfterARecoveryKeepsWaiting() {
    start(4);
    drain(THIRD);
    cluster.advance(A_WHILE);
    stop(FIRST, SECOND);
    delayed.remove(THIRD);
    assertRefusesService();
    assertRecoversUnharmed();
  }

  /**
   * The cluster recovers without the first pod, and two more pods stop while the operator is
   * stopped. The first pod and the two remaining ones lack some records.
   */
  @ParameterizedTest(name = "only its container restarts: {0}")
  @ValueSource(booleans = {false, true})
  void outdatedPodDoesNotMakeUpTheMinimum(boolean restartsContainer) {
    start(5);
    if (restartsContainer) {
      crash(FIRST, A_WHILE.multipliedBy(2));
    } else {
      stop(FIRST);
    }
    cluster.advance(A_WHILE.plusMinutes(1)).stopOperator();
    stop(SECOND, THIRD);

    delayed.remove(FIRST);
    cluster.advance(A_WHILE.multipliedBy(2));

    assertThat(serving()).isZero();
    cluster.startOperator();
    assertRefusesService();
    assertThat(problem(INCOMPLETE).orElseThrow().message()).endsWith("do not start: " + FIRST);
    assertRecoversUnharmed();
  }

  /** With {@code OrderedReady}, the cluster has no minimum, and the first pod serves alone. */
  @Test
  void recreatedClusterWithoutAMinimumReportsOverwrittenRecords() {
    cluster.spec().retainPvcs(true).podManagement("OrderedReady");
    start(3);
    deleteCluster();
    delayed.add(SECOND);

    env.user().applySpec();
    cluster.await(() -> serving() == 1).advance(Duration.ofMinutes(1));
    delayed.clear();
    cluster.awaitReady();

    assertThat(problem(OVERWRITTEN)).isPresent();
  }

  @Test
  void emptyVolumeOfARestoredClusterDoesNotMakeUpTheMinimum() {
    restore(3, THIRD);
    delayed.remove(FIRST);

    assertRefusesService();
    assertThat(problem(INCOMPLETE).orElseThrow().message()).contains("data file", THIRD, SECOND);
    assertRecoversUnharmed();
    assertThat(problem("RecordsMayBeLost")).isEmpty();
  }

  @Test
  void restoredClusterWithEmptyVolumesReportsTheLossAndWaitsUntilTheyAreGivenUp() {
    restore(3, FIRST, SECOND, THIRD);

    assertRefusesService();
    assertThat(problem("RecordsMayBeLost")).isPresent();
    assertThat(ProblemText.lastResorts(problem(INCOMPLETE).orElseThrow()))
        .contains("delete the PVCs and the pods");

    List.of(FIRST, SECOND, THIRD).forEach(this::replaceWithPvc);
    cluster.awaitReady();
    assertThat(problem("RecordsMayBeLost")).isPresent();
  }

  @ParameterizedTest(name = "{0} pods")
  @ValueSource(ints = {2, 3})
  void restoredClusterWithAllVolumesReportsNothing(int size) {
    restore(size);

    assertRecoversUnharmed();
    assertThat(cluster.status().operatorState().possibleDataLoss()).isEmpty();
  }

  @ParameterizedTest(name = "{0} volumes are empty")
  @ValueSource(ints = {0, 1, 2})
  void clusterThatWasRestoredInHibernationReportsOnlyARealLoss(int empty) {
    start(3);
    cluster.edit(spec -> spec.hibernated(true)).awaitPhase(ClusterPhase.HIBERNATED).stopOperator();
    env.user().wipeStatus();
    Stream.of(FIRST, SECOND).limit(empty).forEach(this::emptyDisk);
    cluster.startOperator().advance(A_WHILE);

    cluster.edit(spec -> spec.hibernated(false)).awaitReady();

    assertThat(problem("RecordsMayBeLost").isPresent()).isEqualTo(empty == 2);
    assertThat(problem(OVERWRITTEN)).isEmpty();
  }

  /** Leaves the objects of a stopped cluster without a status. Only the emptied pods start. */
  private void restore(int size, String... emptied) {
    start(size);
    cluster.stopOperator();
    stop(cluster.pods().stream().map(Pod::name).toArray(String[]::new));
    env.user().wipeStatus();
    List.of(emptied).forEach(this::emptyDisk);
    cluster.startOperator().advance(Duration.ofSeconds(10));
  }

  @Test
  void twoFailuresWithARecoveryInBetweenKeepServing() {
    start(5);
    stop(FIRST);
    cluster.advance(A_WHILE);
    stop(SECOND);
    assertThat(serving()).isEqualTo(3);
    assertRecoversUnharmed();
  }

  @ParameterizedTest(name = "{0} pods stop")
  @ValueSource(ints = {1, 2, 3})
  void podsStopWhileTheFactorIsRaisedFromOne(int count) {
    cluster.spec().replicationFactor(1).dynamicConfig(true);
    start(3);
    cluster.edit(spec -> spec.replicationFactor(2));
    cluster.await(() -> servers().stream().noneMatch(server -> server.isStableMemberOf(3)));
    cluster.advance(Duration.ofSeconds(10));
    assertThat(servers()).as("migrations").noneMatch(server -> server.isStableMemberOf(3));

    stop(Stream.of(FIRST, SECOND, THIRD).limit(count).toArray(String[]::new));
    cluster.advance(A_WHILE);
    delayed.removeAll(List.of(SECOND, THIRD));

    assertRefusesService();
    assertRecoversUnharmed();
    assertThat(servers()).allMatch(server -> server.minClusterSize() == 2);
  }

  @Test
  void podOnItsPvcStopsWhileTheNextPodMovesFromMemory() {
    JsonObject onPvcs = cluster.spec().pvcs(true).size(3).build();
    JsonObject memory = JsonObject.of("type", "memory").with("data-size", JsonValue.of(1L << 30));
    FieldEdit inMemory = new FieldEdit("aerospikeConfig.namespaces[0].storage-engine", memory);
    cluster.spec().override(FieldEdit.applyAll(List.of(inMemory), onPvcs));
    start(3);
    List<String> before = cluster.podUids();
    cluster.edit(spec -> spec.override(onPvcs));
    cluster.await(
        () -> cluster.podUids().stream().filter(before::contains).count() == 1 && serving() == 3);
    cluster.advance(Duration.ofSeconds(10));

    stop(THIRD);

    assertRefusesService();
    assertRecoversUnharmed();
  }

  @Test
  void newPodsDoNotMakeUpTheMinimum() {
    start(3);
    stop(FIRST, SECOND);
    cluster.edit(spec -> spec.size(5));
    assertRefusesService();
    assertRecoversUnharmed();
  }

  @Test
  void podWithAReplacedPvcDoesNotMakeUpTheMinimum() {
    start(3);
    stop(FIRST, SECOND);
    replaceWithPvc(SECOND);
    assertRefusesService();
    assertRecoversUnharmed();
  }

  @Test
  void anotherPodCrashesDuringARefill() {
    start(3);
    // The other servers have no room for a second copy, so the refill starts from a single one.
    cluster.fill(0.55).advance(A_WHILE);
    List<Server> before = servers();
    cluster.edit(spec -> spec.refillOperation("refill", THIRD));
    cluster.await(
        () -> servers().stream().anyMatch(one -> !before.contains(one) && one.hasMigrationsLeft()));
    cluster.advance(Duration.ofSeconds(10));
    assertThat(servers()).anyMatch(Server::hasMigrationsLeft);

    crash(FIRST, Duration.ofSeconds(30));
    cluster.advance(A_WHILE);
    assertRecoversUnharmed();
  }

  @ParameterizedTest(name = "otherwise invalid: {0}")
  @ValueSource(booleans = {false, true})
  void minimumOfOneResumesServiceWithoutARestart(boolean invalid) {
    start(3);
    cluster.edit(spec -> spec.enterprise(invalid));
    stop(FIRST, SECOND);
    assertRefusesService();
    assertThat(ProblemText.lastResorts(problem(INCOMPLETE).orElseThrow())).contains(MINIMUM);
    Server survivor = servers().getFirst();
    List<String> pods = cluster.podUids();

    cluster.edit(spec -> spec.serviceParameter(MINIMUM, 1)).advance(A_WHILE);
    assertThat(serving()).isOne();
    assertThat(accounts.destroyed()).isPositive();

    delayed.clear();
    cluster.edit(spec -> spec.enterprise(false)).awaitReady();
    assertThat(servers()).contains(survivor);
    assertThat(cluster.podUids()).isEqualTo(pods);
    assertThat(problem(OVERWRITTEN)).isPresent();
    assertThat(cluster.isTrue(ConditionType.DATA_AT_RISK)).isTrue();
  }

  @Test
  void replacingTheStoppedPodsAndTheirPvcsLeadsBackToService() {
    start(3);
    stop(FIRST, SECOND);
    assertRefusesService();

    replaceWithPvc(FIRST);
    replaceWithPvc(SECOND);
    cluster.awaitReady();

    assertThat(serving()).isEqualTo(3);
    assertThat(problem("RecordsMayBeLost")).isPresent();
  }

  @ParameterizedTest(name = "{0} of 3")
  @ValueSource(ints = {2, 3})
  void podsWithEmptiedDisksWaitUntilTheUserGivesUpTheirPvcs(int count) {
    start(3);
    List<String> emptied = List.of(FIRST, SECOND, THIRD).subList(0, count);
    stop(emptied.toArray(String[]::new));
    emptied.forEach(this::emptyDisk);
    assertRefusesService();
    assertThat(problem(INCOMPLETE).orElseThrow().message()).contains("data file");
    assertThat(problem("RecordsMayBeLost")).isPresent();

    emptied.forEach(this::replaceWithPvc);
    cluster.awaitReady();

    assertThat(serving()).isEqualTo(3);
    assertThat(problem("RecordsMayBeLost")).isPresent();
  }

  @Test
  void podWithAnEmptiedDiskDoesNotMakeUpTheMinimumWhileItIsFilled() {
    start(3);
    // The other servers have no room for a second copy, so some records have only one.
    cluster.fill(0.55).advance(A_WHILE);
    drain(THIRD);
    cluster.await(() -> servers().size() == 2);
    emptyDisk(THIRD);
    cluster.await(() -> serving() == 3).advance(Duration.ofSeconds(10));
    assertThat(servers()).anyMatch(Server::hasMigrationsLeft);

    crash(FIRST, Duration.ofSeconds(30));
    cluster.advance(A_WHILE);
    assertRecoversUnharmed();
  }

  /** The second pod is connected to no other server, but it would connect to the removed pod. */
  @Test
  void removedPodReturnsIfOneOfTheLastTwoServersIsCutOff() {
    start(3);
    cluster.edit(spec -> spec.size(2));
    cluster.await(() -> servers().size() == 2).advance(Duration.ofSeconds(10));
    assertThat(servers()).anyMatch(Server::hasMigrationsLeft);

    cluster.isolatePod(FIRST, A_WHILE.multipliedBy(2)).advance(A_WHILE);

    assertThat(serving()).isEqualTo(2);
    assertRecoversUnharmed();
  }

  /** The removed pod has rejoined the first pod before the emptied pod starts. */
  @Test
  void emptiedDiskDuringAScaleDownCausesNoReportOfOverwrittenRecords() {
    start(3);
    cluster.edit(spec -> spec.size(2));
    cluster.await(() -> servers().size() == 2).advance(Duration.ofSeconds(5));
    delayed.add(SECOND);
    cluster.deletePod(SECOND).await(() -> servers().size() == 1);

    emptyDisk(SECOND);
    cluster.advance(A_WHILE);

    assertRecoversUnharmed();
  }

  /** The minimum keeps the servers from forming a cluster until the removed pod is back. */
  @Test
  void removedPodThatReturnsAfterTwoLostVolumesCausesNoReportOfOverwrittenRecords() {
    cluster.spec().replicationFactor(3);
    start(5);
    cluster.edit(spec -> spec.size(4));
    cluster.await(() -> servers().size() == 4).advance(Duration.ofSeconds(2));

    replaceWithPvc(THIRD);
    cluster.advance(Duration.ofSeconds(30));
    replaceWithPvc(SECOND);
    cluster.advance(A_WHILE);

    assertRecoversUnharmed();
  }

  @Test
  void oracleFindsAMinimumThatIsTooLow() {
    cluster.expectViolations("PartialUpdateOracle");
    start(3);
    overrideMinimum(1);
    stop(FIRST, SECOND);
    assertThat(accounts.destroyed()).isPositive();
  }

  @Test
  void oracleFindsAMinimumThatIsTooHigh() {
    cluster.expectViolations("NeedlessOutageOracle");
    start(3);
    overrideMinimum(3);
    stop(FIRST);
    assertThat(serving()).isZero();
  }

  private void start(int size) {
    env.kubernetes().delayInitContainersUnless(pod -> !delayed.contains(pod.key().name()));
    cluster.spec().pvcs(true).size(size).gracePeriodSeconds(10);
    cluster.start();
    accounts.run();
    cluster.advance(A_WHILE);
  }

  private void startAndDrainUnderHold() {
    start(3);
    cluster.fill(0.55).advance(A_WHILE);
    drain(THIRD);
    cluster.advance(Duration.ofSeconds(30));
    assertThat(servers()).hasSize(2).allMatch(Server::holdsMigrations);
  }

  /** Stops all servers with this action, and lets the pods start one after the other. */
  private void restartUnevenly(Runnable stopAll) {
    delayed.addAll(List.of(FIRST, SECOND, THIRD));
    stopAll.run();
    cluster.await(() -> servers().isEmpty()).advance(Duration.ofMinutes(1));
    for (String pod : List.copyOf(delayed)) {
      delayed.remove(pod);
      cluster.advance(Duration.ofMinutes(1));
    }
  }

  private void deleteAllPods() {
    cluster.pods().forEach(pod -> cluster.deletePod(pod.name()));
  }

  private void stop(String... pods) {
    delayed.addAll(List.of(pods));
    List.of(pods).forEach(cluster::deletePod);
    cluster.advance(Duration.ofSeconds(30));
  }

  private void drain(String pod) {
    delayed.add(pod);
    assertThat(new NodeFaults(env).drain(pod(pod))).isTrue();
  }

  private void crash(String pod, Duration outage) {
    new NodeFaults(env).reboot(pod(pod), outage);
  }

  private void replaceWithPvc(String pod) {
    pod(pod).pvcNames().forEach(pvc -> env.user().delete(Kinds.PVC, pvc));
    cluster.deletePod(pod);
    delayed.remove(pod);
  }

  /** Erases the volumes of a stopped pod, keeps its PVCs, and lets the pod start. */
  private void emptyDisk(String pod) {
    env.kubernetes().store().list(Kinds.PVC).stream()
        .filter(pvc -> pvc.key().name().endsWith("-" + pod))
        .forEach(pvc -> env.aerospike().mesh().wipe(pvc.uid().text()));
    delayed.remove(pod);
  }

  /** Gives the servers the value that a faulty operator would have left. */
  private void overrideMinimum(int value) {
    cluster.stopOperator();
    env.user()
        .pods()
        .forEach(
            pod ->
                env.aerospike()
                    .info(pod.key(), "set-config:context=service;" + MINIMUM + "=" + value));
  }

  private void assertRefusesService() {
    cluster.advance(A_WHILE);
    assertThat(serving()).isZero();
    assertThat(problem(INCOMPLETE)).isPresent();
  }

  private void assertRecoversUnharmed() {
    delayed.clear();
    cluster.awaitReady();
    assertThat(accounts.destroyed()).as("destroyed accounts").isZero();
    assertThat(problem(INCOMPLETE)).isEmpty();
    assertThat(problem(OVERWRITTEN)).isEmpty();
  }

  private Optional<Problem> problem(String reason) {
    return cluster.status().problems().stream()
        .filter(one -> one.reason().text().equals(reason))
        .findFirst();
  }

  private StoredObject pod(String name) {
    return env.user().pods().stream()
        .filter(pod -> pod.key().name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private long serving() {
    return servers().stream().filter(server -> server.clusterView().isMember()).count();
  }

  private List<Server> servers() {
    return env.aerospike().mesh().running();
  }
}
