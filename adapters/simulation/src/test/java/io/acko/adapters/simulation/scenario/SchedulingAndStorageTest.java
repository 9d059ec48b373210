package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.Pod;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Headline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mistakes in scheduling and storage cost neither a pod nor a record. */
@SimulationTest
class SchedulingAndStorageTest {
  private static final Duration SETTLE_TIME = Duration.ofMinutes(4);
  private static final String PVC = "data-vol-demo-0-0";

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(5);

  /**
   * An autoscaler would add a Kubernetes node for the Pending pod, so the user may ask for this.
   */
  @Test
  void withoutPreflightSuchASelectorCostsOnePodUntilItIsReverted() {
    cluster.spec().size(2).preflight(false);
    create();

    cluster.spec().unschedulable(true);
    apply();
    assertThat(readyPods()).hasSize(1);

    cluster.spec().unschedulable(false);
    apply();
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
  }

  @Test
  void selectorThatMatchesNoNodeStopsNoPodAndCanBeReverted() {
    cluster.spec().size(2);
    List<String> original = create();

    cluster.spec().unschedulable(true);
    apply();
    assertThat(Headline.of(cluster.status()).message()).contains("node selector {zone=empty-zone}");

    cluster.spec().unschedulable(false);
    apply();
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
    assertThat(readyPods()).isEqualTo(original);
  }

  @Test
  @Tag("full")
  void largerRequestRollsWithoutRoomForAnotherPodUnlessNoNodeHasIt() {
    cluster.spec().size(2);
    List<String> original = create();
    cluster
        .env()
        .kubernetes()
        .nodes()
        .forEach(node -> cluster.env().kubernetes().setCapacity(node, NodeCapacity.FULL));
    cluster
        .env()
        .user()
        .pods()
        .forEach(
            pod -> cluster.env().kubernetes().setCapacity(pod.pod().node(), NodeCapacity.ONE_POD));

    requestMemory("8000Gi");
    assertThat(Headline.of(cluster.status()).message()).contains("8192000Mi memory");
    assertThat(readyPods()).isEqualTo(original);

    requestMemory("600Gi");
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
    assertThat(readyPods()).hasSize(2).doesNotContainAnyElementsOf(original);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void absentStorageClassIsCorrected(boolean recreated) {
    cluster
        .spec()
        .size(1)
        .replicationFactor(1)
        .pvcs(true)
        .storageClass(SimulatedKubernetes.ABSENT_STORAGE_CLASS);
    cluster.spec().retainPvcs(true);
    assertThat(create()).isEmpty();
    if (recreated) {
      cluster.env().user().deleteCluster();
      cluster.advance(SETTLE_TIME);
      assertThat(cluster.env().kubernetes().store().list(Kinds.PVC)).hasSize(1);
    }

    cluster.spec().storageClass("fast");
    apply();

    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
    assertThat(cluster.env().kubernetes().store().list(Kinds.PVC))
        .singleElement()
        .matches(pvc -> pvc.spec().has("storageClassName", "fast"));
  }

  @Test
  void pvcThatBindsDuringTheCorrectionIsKept() {
    cluster
        .spec()
        .size(1)
        .replicationFactor(1)
        .pvcs(true)
        .storageClass(SimulatedKubernetes.ABSENT_STORAGE_CLASS);
    create();
    ObjectStore store = cluster.env().kubernetes().store();
    StoredObject pending = store.list(Kinds.PVC).iterator().next();
    JsonObject bound =
        JsonObject.of("phase", "Bound").with("capacity", JsonObject.of("storage", "10Gi"));
    // The PVC binds after the operator's last read, just before its write arrives.
    cluster
        .env()
        .kubernetes()
        .api()
        .add(
            (_, key) -> {
              if (key.equals(pending.key())) {
                store.updateStatus(
                    StoreWriter.CLAIM_CONTROLLER,
                    key,
                    WriteCondition.ANY,
                    new ObjectStatus.Fields(bound));
              }
              return Optional.empty();
            });

    cluster.spec().storageClass("fast");
    apply();

    assertThat(store.list(Kinds.PVC)).extracting(StoredObject::uid).containsExactly(pending.uid());
    assertThat(readyPods()).hasSize(1);
  }

  @Test
  void singleNodeIsNotEvictedWhileItsPvcIsBeingDeleted() {
    cluster.spec().size(1).replicationFactor(1).pvcs(true);
    create();
    cluster.writeRecords(40);

    cluster.env().user().delete(Kinds.PVC, PVC);
    cluster.advance(Duration.ofSeconds(5));

    assertThat(Headline.of(cluster.status()).text()).contains(PVC);
    assertThat(Headline.of(cluster.status()).state()).isEqualTo(Headline.State.FAILED);
    assertThat(new NodeFaults(cluster.env()).drain(cluster.env().user().pods().getFirst()))
        .isFalse();
  }

  @Test
  @Tag("full")
  void restartReplacesAllDeletedPvcsOneAtATime() {
    cluster.spec().size(2).pvcs(true);
    create();
    cluster
        .env()
        .user()
        .pods()
        .forEach(pod -> cluster.env().user().delete(Kinds.PVC, pod.pvcNames().getFirst()));
    cluster.advance(Duration.ofSeconds(5));
    assertThat(Headline.of(cluster.status()).text()).contains("--pod demo-0-0 --pod demo-0-1");

    cluster.spec().operation("PodRestart", "replace", "demo-0-0", "demo-0-1");
    apply();

    assertThat(Headline.of(cluster.status()).state()).isEqualTo(Headline.State.HEALTHY);
    assertThat(cluster.env().kubernetes().store().list(Kinds.PVC))
        .hasSize(2)
        .noneMatch(StoredObject::terminating);
  }

  private void requestMemory(String amount) {
    JsonObject resources =
        JsonObject.of("resources", JsonObject.of("requests", JsonObject.of("memory", amount)));
    cluster
        .spec()
        .override(
            cluster
                .spec()
                .build()
                .overlaidBy(
                    JsonObject.of("podSpec", JsonObject.of("aerospikeContainer", resources))));
    apply();
  }

  private List<String> create() {
    cluster.startOperator();
    apply();
    return readyPods();
  }

  private void apply() {
    cluster.edit(_ -> {});
    cluster.advance(SETTLE_TIME);
  }

  private List<String> readyPods() {
    return cluster.pods().stream().filter(Pod::ready).map(Pod::uid).toList();
  }
}
