package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.PodBehavior;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonObject;
import io.acko.domain.pod.PortState;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An empty start loses no acknowledged write, and hides no return of deleted records. */
@SimulationTest
class SurplusFaultsTest {
  private static final List<String> PODS = List.of("demo-0-0", "demo-0-1", "demo-0-2");
  private static final String SET = "own";
  private static final int RECORDS = 120;
  private static final Duration OBSERVED = Duration.ofMinutes(2);
  private static final Duration RESTARTED = Duration.ofMinutes(8);
  private static final Duration FLUSHED = Duration.ofSeconds(3);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(/* seed= */ 5, MeshSettings.slow());
  private int deaths;

  @ParameterizedTest(name = "Refill: {0}")
  @ValueSource(booleans = {false, true})
  void correctingTheFileNameOfARecreatedClusterBringsItsRecordsBack(boolean refill) {
    cluster.spec().refill(refill).retainPvcs(true).storageEngine(fileNamed("real.dat"));
    start();
    List<Integer> acknowledged = write(0, "new");
    cluster.advance(FLUSHED);
    cluster.env().user().deleteCluster();
    cluster.await(() -> cluster.env().user().isGone() && cluster.pods().isEmpty());
    cluster.spec().storageEngine(fileNamed("wrong.dat"));
    cluster.env().user().applySpec();
    cluster.advance(RESTARTED);

    cluster.edit(spec -> spec.storageEngine(fileNamed("real.dat"))).advance(RESTARTED);

    assertAllAreNew(acknowledged);
  }

  @ParameterizedTest(name = "Keep: {0}, operator stopped: {1}")
  @CsvSource({"true, true", "false, true", "false, false"})
  void crashKeepsTheUpdatesThatAFullReplicaHasMissed(boolean keep, boolean isOperatorStopped) {
    cluster.spec().keep(keep).storageEngine(JsonObject.build().put("filesize", 128L << 20).build());
    start();
    write(0, "old");
    cluster.writeRecords(1_001).advance(OBSERVED);
    if (isOperatorStopped) {
      cluster.stopOperator();
    }

    for (long bytes = 20_000; withoutBlocks().isEmpty(); bytes += 50) {
      mesh().setRecordBytes(bytes);
    }
    List<Integer> full = withoutBlocks();
    int other = IntStream.range(0, PODS.size()).filter(i -> !full.contains(i)).min().orElseThrow();
    List<Integer> acknowledged = write(other, "new");
    cluster.advance(isOperatorStopped ? OBSERVED : Duration.ofSeconds(30));
    mesh().setRecordBytes(StorageUsage.RECORD_BYTES);
    cluster.advance(OBSERVED).crashPod(PODS.get(other)).advance(RESTARTED);
    if (isOperatorStopped) {
      cluster.startOperator();
    }
    cluster.advance(OBSERVED);

    assertAllAreNew(acknowledged);
  }

  @ParameterizedTest(name = "Keep: {0}")
  @ValueSource(booleans = {true, false})
  void restartKeepsTheWritesThatOnlyTheMasterHasCommitted(boolean keep) {
    cluster
        .spec()
        .keep(keep)
        .namespaceParameters(
            JsonObject.build().put("write-commit-level-override", "master").build());
    start();
    write(0, "old");
    cluster.advance(OBSERVED);

    mesh().loseLargePackets(cluster.env().aerospike().server(key(1)).orElseThrow(), true);
    List<Integer> acknowledged = write(1, "new");
    cluster.advance(FLUSHED);
    mesh().loseLargePackets(cluster.env().aerospike().server(key(1)).orElseThrow(), false);
    cluster.crashPod(PODS.get(1)).advance(RESTARTED);

    assertAllAreNew(acknowledged);
  }

  /** The other servers show nothing of the time in which this one has committed writes alone. */
  @ParameterizedTest(name = "the pod is deleted: {0}")
  @ValueSource(booleans = {false, true})
  void podWithAFrozenAgentKeepsTheWritesThatItsWitnessDoesNotCover(boolean isDeleted) {
    start();
    write(0, "old");
    cluster.advance(OBSERVED).stopOperator();
    SimulatedAerospike aerospike = cluster.env().aerospike();
    Server server = aerospike.server(key(1)).orElseThrow();
    String commitLevel = "set-config:context=namespace;namespace=test;write-commit-level-override=";
    aerospike.freezeAgent(key(1));
    cluster.advance(OBSERVED);

    assertThat(aerospike.info(key(1), commitLevel + "master")).contains("ok");
    mesh().loseLargePackets(server, true);
    List<Integer> acknowledged = write(1, "new");
    cluster.advance(FLUSHED);
    mesh().loseLargePackets(server, false);
    assertThat(aerospike.info(key(1), commitLevel + "all")).contains("ok");
    if (isDeleted) {
      cluster.deletePod(PODS.get(1));
    } else {
      cluster.crashPod(PODS.get(1));
    }
    cluster.advance(RESTARTED).startOperator().advance(OBSERVED);

    assertAllAreNew(acknowledged);
  }

  @Test
  void refillKeepsTheWritesThatOnlyTheMasterHasCommitted() {
    cluster.spec().namespaceParameters(JsonObject.of("write-commit-level-override", "master"));
    start();
    write(0, "old");
    cluster.advance(OBSERVED);

    mesh().loseLargePackets(cluster.env().aerospike().server(key(1)).orElseThrow(), true);
    List<Integer> acknowledged = write(1, "new");
    cluster.advance(FLUSHED);
    mesh().loseLargePackets(cluster.env().aerospike().server(key(1)).orElseThrow(), false);
    cluster.edit(spec -> spec.refillOperation("a", PODS.get(1))).advance(RESTARTED);

    assertAllAreNew(acknowledged);
    assertThat(cluster.events("RefillAbandoned")).isNotEmpty();
  }

  @Test
  void deleteAfterAnEmptyStartThatTheOperatorHasMissedMarksThatPod() {
    start();
    cluster.writeRecords(RECORDS).advance(OBSERVED);
    cluster.stopOperator().crashPod(PODS.get(1)).advance(RESTARTED);
    cluster.deleteRecords(RECORDS / 2).advance(OBSERVED).startOperator().advance(OBSERVED);

    // Without room for the copies, the pod keeps its files.
    cluster.awaitReady().fill(0.6).advance(OBSERVED);
    cluster.deletePod(PODS.get(1)).advance(OBSERVED).awaitReady().advance(OBSERVED);

    assertReturnIsReported();
  }

  @Test
  void emptyStartDoesNotHideAnEarlierStartFromOldFiles() {
    start();
    cluster.writeRecords(RECORDS).advance(OBSERVED).deleteRecords(RECORDS / 2).advance(OBSERVED);

    cluster.stopOperator().crashPod(PODS.get(1)).crashPod(PODS.get(0)).advance(RESTARTED);
    cluster.crashPod(PODS.get(1)).advance(RESTARTED).crashPod(PODS.get(0)).advance(RESTARTED);
    cluster.startOperator().advance(OBSERVED).awaitReady();

    assertReturnIsReported();
  }

  @Test
  void emptyStartDoesNotHideTheReturnOfTruncatedRecords() {
    start();
    write(0, "new");
    cluster.advance(OBSERVED);
    cluster.env().aerospike().info(key(0), "truncate:namespace=test;set=" + SET);
    cluster.advance(OBSERVED).stopOperator();

    PODS.forEach(cluster::crashPod);
    cluster.advance(RESTARTED);
    PODS.forEach(pod -> cluster.crashPod(pod).advance(RESTARTED));
    cluster.startOperator().advance(OBSERVED).awaitReady().advance(OBSERVED);

    assertThat(IntStream.range(0, RECORDS).filter(this::isNew).count()).isZero();
  }

  @Test
  void upgradeBesideAScaleDownKeepsDeletedRecordsDeleted() {
    cluster.spec().size(4);
    start();
    cluster.writeRecords(RECORDS).advance(OBSERVED).deleteRecords(RECORDS / 2).advance(OBSERVED);

    cluster.edit(spec -> spec.image("aerospike:ce-8.1.2.6").size(3));
    cluster.advance(RESTARTED).awaitReady();

    assertThat(cluster.deletes().returned())
        .as("returned; events: %s", cluster.events().stream().map(one -> one.reason()).toList())
        .isZero();
  }

  @ParameterizedTest(name = "it has rejoined: {0}")
  @ValueSource(booleans = {false, true})
  void podThatWasKilledWhileItWasFilledDoesNotMakeUpTheMinimum(boolean hasRejoined) {
    start();
    List<Integer> acknowledged = write(0, "new");
    cluster.advance(OBSERVED);
    killWhileFilled(1);
    if (hasRejoined) {
      cluster.await(
          () -> mesh().running().stream().filter(one -> one.minClusterSize() == 3).count() == 3);
    }
    String node = pod(0).pod().node();

    cluster.failNode(node).advance(OBSERVED);

    assertThat(mesh().running()).isNotEmpty().allMatch(server -> server.clusterView().size() == 0);
    cluster.restoreNode(node).advance(RESTARTED);
    assertAllAreNew(acknowledged);
  }

  @Test
  void interruptedFillRaisesTheMinimumUntilItsEndWithoutTheOperator() {
    start();
    write(0, "new");
    cluster.advance(OBSERVED).stopOperator();

    killWhileFilled(1);

    cluster.await(() -> cluster.env().aerospike().server(key(1)).isPresent());
    Server server = cluster.env().aerospike().server(key(1)).orElseThrow();
    assertThat(server.minClusterSize()).isEqualTo(3);
    cluster.await(() -> mesh().running().stream().allMatch(one -> one.minClusterSize() == 2));
  }

  @Test
  void lossOfAVolumeAfterAnInterruptedFillIsReportedAsLostRecords() {
    start();
    write(0, "new");
    cluster.advance(OBSERVED);
    killWhileFilled(1);

    pod(0).pvcNames().forEach(pvc -> cluster.env().user().delete(Kinds.PVC, pvc));
    cluster.crashPod(PODS.get(0)).deletePod(PODS.get(0)).advance(RESTARTED);

    assertThat(IntStream.range(0, RECORDS).filter(this::isNew).count()).isLessThan(RECORDS);
    assertThat(cluster.status().problem(Reason.RECORDS_MAY_BE_LOST)).isPresent();
  }

  /**
   * Lets the pod start empty, and kills it when half of its records have arrived. Its agent cannot
   * write a witness meanwhile, so its next server loads the partly filled files.
   */
  private void killWhileFilled(int pod) {
    ObjectKey key = key(pod);
    cluster.deletePod(PODS.get(pod));
    cluster.await(() -> cluster.env().aerospike().server(key).filter(Server::isRunning).isEmpty());
    cluster.await(
        () -> cluster.env().aerospike().server(key).filter(Server::isRunning).isPresent());
    mesh()
        .disturbances()
        .failConnections(PortState.REFUSED, mesh().time().now() + RESTARTED.toMillis());
    cluster.await(
        () ->
            cluster.env().aerospike().server(key).stream()
                .filter(Server::hasMigrationsLeft)
                .flatMap(server -> server.namespaces().stream())
                .anyMatch(data -> data.objects().all() > RECORDS / 3));
    mesh().disturbances().failConnections(PortState.REFUSED, /* until= */ 0);
    cluster.crashPod(PODS.get(pod));
  }

  @Test
  void podThatDiesAtEveryFillCanBeDrained() {
    start();
    String node = pod(1).pod().node();
    killAtEveryFillWhile(pod -> pod.pod().node().equals(node));

    cluster.drainNode(node).awaitReady();

    assertThat(pod(1).pod().node()).isNotEqualTo(node);
    assertRecordsAreUnchanged();
  }

  @Test
  void podThatDiesAtEveryFillIsCuredByAnEdit() {
    start();
    String image = "aerospike:ce-8.1.2.6";
    killAtEveryFillWhile(pod -> !runs(pod, image));

    cluster.edit(spec -> spec.image(image)).awaitReady();

    assertThat(cluster.env().user().pods()).allMatch(pod -> runs(pod, image));
    assertRecordsAreUnchanged();
  }

  /** Kills the server of one pod whenever it receives records, and waits for the third time. */
  private void killAtEveryFillWhile(Predicate<StoredObject> isFaulty) {
    write(0, "new");
    cluster.writeRecords(RECORDS).advance(OBSERVED).deleteRecords(RECORDS / 2).advance(OBSERVED);
    cluster.crashPod(PODS.get(1));
    killIfFilling(key(1), isFaulty);
    cluster.await(() -> deaths >= 3);
  }

  private void killIfFilling(ObjectKey pod, Predicate<StoredObject> isFaulty) {
    SimulationEnvironment env = cluster.env();
    if (env.kubernetes().store().get(pod).filter(isFaulty).isPresent()
        && env.aerospike().server(pod).filter(SurplusFaultsTest::isPartlyFilled).isPresent()) {
      backOff(env.kubernetes().store().get(pod).orElseThrow());
      env.aerospike().kill(pod);
      env.kubernetes().crash(pod);
    }
    env.engine().after(Duration.ofSeconds(1), () -> killIfFilling(pod, isFaulty));
  }

  /**
   * A real kubelet doubles its delay after each crash, but the simulated one does not do so for a
   * server that has started. The delay gives the other servers the time to finish their migrations.
   */
  private void backOff(StoredObject pod) {
    SimulationEnvironment env = cluster.env();
    Instant end = env.engine().now().plusSeconds(Math.min(300, 10L << Math.min(5, deaths++)));
    env.kubernetes()
        .setPodBehavior(
            new PodBehavior() {
              @Override
              public boolean crashes(StoredObject other) {
                return other.uid().equals(pod.uid()) && env.engine().now().isBefore(end);
              }

              @Override
              public boolean passesProbes(StoredObject other) {
                return true;
              }
            });
  }

  private static boolean isPartlyFilled(Server server) {
    return server.hasMigrationsLeft()
        && server.namespaces().stream().anyMatch(data -> data.objects().all() > 0);
  }

  private static boolean runs(StoredObject pod, String image) {
    return pod.spec().list("containers").maps().stream()
        .anyMatch(container -> container.text("image").equals(Optional.of(image)));
  }

  private void assertRecordsAreUnchanged() {
    assertAllAreNew(IntStream.range(0, RECORDS).boxed().toList());
    assertThat(cluster.client().missing()).isZero();
    assertThat(cluster.deletes().returned()).isZero();
  }

  private void start() {
    cluster.spec().pvcs(true);
    cluster.create().awaitReady();
  }

  /** Returns the keys of the acknowledged writes. */
  private List<Integer> write(int pod, String value) {
    long now = cluster.env().engine().now().toEpochMilli();
    return IntStream.range(0, RECORDS)
        .filter(i -> path(pod).write(SET, "key-" + i, value, now) instanceof DataPath.Write.Acked)
        .boxed()
        .toList();
  }

  private boolean isNew(int key) {
    return path(0).read(SET, "key-" + key) instanceof DataPath.Read.Found found
        && found.value().equals("new");
  }

  private List<Integer> withoutBlocks() {
    return IntStream.range(0, PODS.size())
        .filter(i -> cluster.env().aerospike().server(key(i)).orElseThrow().isOutOfBlocks("test"))
        .boxed()
        .toList();
  }

  private static JsonObject fileNamed(String name) {
    return JsonObject.of("file", "/opt/aerospike/data/" + name);
  }

  private Mesh mesh() {
    return cluster.env().aerospike().mesh();
  }

  private DataPath path(int pod) {
    return cluster.env().aerospike().through(key(pod), "test").orElseThrow();
  }

  private ObjectKey key(int pod) {
    return pod(pod).key();
  }

  private StoredObject pod(int pod) {
    return cluster.env().user().pods().get(pod);
  }

  private void assertAllAreNew(List<Integer> acknowledged) {
    assertThat(acknowledged).isNotEmpty();
    assertThat(acknowledged.stream().filter(key -> !isNew(key)).count())
        .as("reverted of %d writes; problems: %s", acknowledged.size(), cluster.status().problems())
        .isZero();
  }

  private void assertReturnIsReported() {
    assertThat(cluster.deletes().returned()).isPositive();
    assertThat(cluster.status().problem(Reason.DELETED_RECORDS_MAY_HAVE_RETURNED))
        .as("the report of %s", cluster.deletes())
        .isPresent();
  }
}
