package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.pod.ServerPodSpec;
import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A data file has one writer, also if the volumes of two pods lead to one directory. */
@Tag("full")
@SimulationTest
class SharedDirectoryTest {
  private static final String POD = "demo-0-2";
  private static final String PVC = "data-" + POD;
  private static final String OTHER_PVC = "data-demo-0-0";
  private static final String IN_USE = "another server uses the data file /data/test.dat";
  private static final Duration LONG = Duration.ofMinutes(20);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7);

  @Test
  void secondServerStaysStoppedUntilItsPodGetsAnotherVolume() {
    start(2, "none");
    shareOnceCreated();
    List<String> pods = cluster.podUids();

    cluster.advance(LONG);

    assertThat(problem().message()).contains(POD, IN_USE);
    assertThat(cluster.phase()).isNotEqualTo(ClusterPhase.COMPLETED);
    assertThat(cluster.status().problem(Category.BREAKER_OPEN)).isEmpty();
    assertThat(cluster.podUids()).containsAll(pods);
    assertThat(cluster.env().aerospike().mesh().running()).hasSize(2);

    replaceVolume();
  }

  @Test
  void newPodDoesNotEraseTheFileOfARunningServer() {
    start(2, "deleteFiles");
    shareOnceCreated();

    cluster.advance(LONG);

    assertThat(find(cluster, Kinds.POD, POD).pod().volumesInitialized()).isFalse();
    assertThat(cluster.phase()).isNotEqualTo(ClusterPhase.COMPLETED);

    replaceVolume();
  }

  @Test
  void refillKeepsTheFileOfARunningServerAndSaysWhy() {
    start(3, "none");
    share(cluster, PVC, OTHER_PVC);

    cluster.patch(
        "{spec: {operations: [{kind: PodRestart, id: a, podList: [%s], refill: true}]}}"
            .formatted(POD));
    cluster.advance(Duration.ofMinutes(5));

    assertThat(cluster.events("RefillAbandoned").toString()).contains(IN_USE);
  }

  @Test
  void successorStartsOnceTheServerOfAForceDeletedPodHasEnded() {
    start(3, "none");
    StoredObject old = find(cluster, Kinds.POD, POD);
    cluster.env().aerospike().outlive(old, Duration.ofMinutes(5));
    cluster.env().kubernetes().store().finish(StoreWriter.USER, old.key(), old.uid());

    cluster.advance(Duration.ofMinutes(4));

    assertThat(problem().message()).contains(POD, IN_USE);
    List<String> pods = cluster.podUids();
    cluster.advance(LONG).awaitReady();
    assertThat(cluster.podUids()).isEqualTo(pods);
    assertThat(cluster.status().problem(Reason.DATA_FILE_IN_USE)).isEmpty();
  }

  /** Lets a PVC lead to the directory of another PVC, from the next start of its pod. */
  static void share(WhiteBoxCluster cluster, String pvc, String other) {
    String uid = find(cluster, Kinds.PVC, other).uid().text();
    JsonObject annotation =
        Doc.of(
            "{metadata: {annotations: {\"%s\": \"%s\"}}}"
                .formatted(ServerPodSpec.SAME_DIRECTORY_AS, uid));
    ObjectStore store = cluster.env().kubernetes().store();
    var _ =
        store.edit(
            StoreWriter.USER,
            find(cluster, Kinds.PVC, pvc).key(),
            WriteCondition.ANY,
            stored -> stored.overlaidBy(annotation));
  }

  private void start(int size, String initMethod) {
    cluster
        .spec()
        .override(
            Doc.of(
                """
                {size: %d, image: "aerospike:ce-8.1.1.1",
                 aerospikeConfig: {namespaces: [{name: test, replication-factor: 2,
                   storage-engine: {type: device, filesize: 1073741824, file: /data/test.dat}}]},
                 storage: {volumes: [{name: data, initMethod: %s,
                   source: {persistentVolume: {size: 10Gi}}, aerospike: {path: /data}}]}}
                """
                    .formatted(size, initMethod)));
    cluster.start().writeRecords(50).advance(Duration.ofSeconds(30));
  }

  /** Adds a third pod, whose new PVC leads to the directory of the first pod. */
  private void shareOnceCreated() {
    cluster.setSize(3).await(() -> cluster.podUids().size() == 3);
    share(cluster, PVC, OTHER_PVC);
  }

  /** Follows the advice of the status. */
  private void replaceVolume() {
    ObjectStore store = cluster.env().kubernetes().store();
    var _ = store.delete(StoreWriter.USER, find(cluster, Kinds.PVC, PVC).key(), WriteCondition.ANY);
    cluster.deletePod(POD).advance(Duration.ofMinutes(5)).awaitReady();
    assertThat(cluster.env().aerospike().mesh().running()).hasSize(3);
  }

  private Problem problem() {
    return cluster.status().problem(Reason.DATA_FILE_IN_USE).orElseThrow();
  }

  private static StoredObject find(WhiteBoxCluster cluster, String kind, String name) {
    return cluster.env().kubernetes().store().list(kind).stream()
        .filter(object -> object.key().name().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
