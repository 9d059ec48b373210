package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Headline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mistakes in scheduling and storage cost neither a pod nor a record. */
class SchedulingAndStorageTest {
  private static final Duration SETTLE_TIME = Duration.ofMinutes(4);
  private static final String PVC = "data-vol-demo-0-0";

  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(5), 300);
  private final OracleSet oracles = new OracleSet(env);
  private final SimulatedUser user = env.user();

  @AfterEach
  void violatesNoOracle() {
    assertThat(oracles.violations().all()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void selectorThatMatchesNoNodeStopsNoPodAndCanBeReverted(boolean preflight) {
    user.spec().size(2).preflight(preflight);
    List<Uid> original = create();

    user.spec().unschedulable(true);
    apply();
    assertThat(Headline.of(status()).message()).contains("node selector {zone=empty-zone}");

    user.spec().unschedulable(false);
    apply();
    assertThat(status().phase()).contains(ClusterPhase.COMPLETED);
    assertThat(readyPods()).isEqualTo(original);
  }

  @Test
  @Tag("full")
  void largerRequestRollsWithoutRoomForAnotherPodUnlessNoNodeHasIt() {
    user.spec().size(2);
    List<Uid> original = create();
    env.kubernetes().nodes().forEach(node -> env.kubernetes().setCapacity(node, NodeCapacity.FULL));
    user.pods()
        .forEach(pod -> env.kubernetes().setCapacity(pod.pod().node(), NodeCapacity.ONE_POD));

    requestMemory("8000Gi");
    assertThat(Headline.of(status()).message()).contains("8192000Mi memory");
    assertThat(readyPods()).isEqualTo(original);

    requestMemory("600Gi");
    assertThat(status().phase()).contains(ClusterPhase.COMPLETED);
    assertThat(readyPods()).hasSize(2).doesNotContainAnyElementsOf(original);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void absentStorageClassIsCorrected(boolean recreated) {
    user.spec()
        .size(1)
        .replicationFactor(1)
        .pvcs(true)
        .storageClass(SimulatedKubernetes.ABSENT_STORAGE_CLASS);
    user.spec().retainPvcs(true);
    assertThat(create()).isEmpty();
    if (recreated) {
      user.deleteCluster();
      env.engine().run(SETTLE_TIME);
      assertThat(env.kubernetes().store().list(Kinds.PVC)).hasSize(1);
    }

    user.spec().storageClass("fast");
    apply();

    assertThat(status().phase()).contains(ClusterPhase.COMPLETED);
    assertThat(env.kubernetes().store().list(Kinds.PVC))
        .singleElement()
        .matches(pvc -> pvc.spec().has("storageClassName", "fast"));
  }

  @Test
  void pvcThatBindsDuringTheCorrectionIsKept() {
    user.spec()
        .size(1)
        .replicationFactor(1)
        .pvcs(true)
        .storageClass(SimulatedKubernetes.ABSENT_STORAGE_CLASS);
    create();
    ObjectStore store = env.kubernetes().store();
    StoredObject pending = store.list(Kinds.PVC).iterator().next();
    JsonObject bound =
        JsonObject.of("phase", "Bound").with("capacity", JsonObject.of("storage", "10Gi"));
    // The PVC binds after the operator's last read, just before its write arrives.
    env.kubernetes()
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

    user.spec().storageClass("fast");
    apply();

    assertThat(store.list(Kinds.PVC)).extracting(StoredObject::uid).containsExactly(pending.uid());
    assertThat(readyPods()).hasSize(1);
  }

  @Test
  void singleNodeIsNotEvictedWhileItsPvcIsBeingDeleted() {
    user.spec().size(1).replicationFactor(1).pvcs(true);
    create();

    user.delete(Kinds.PVC, PVC);
    env.engine().run(Duration.ofSeconds(5));

    assertThat(Headline.of(status()).text()).contains(PVC);
    assertThat(Headline.of(status()).state()).isEqualTo(Headline.State.FAILED);
    assertThat(new NodeFaults(env).drain(user.pods().getFirst())).isFalse();
  }

  @Test
  @Tag("full")
  void restartReplacesAllDeletedPvcsOneAtATime() {
    user.spec().size(2).pvcs(true);
    create();
    user.pods().forEach(pod -> user.delete(Kinds.PVC, pod.pvcNames().getFirst()));
    env.engine().run(Duration.ofSeconds(5));
    assertThat(Headline.of(status()).text()).contains("--pod demo-0-0 --pod demo-0-1");

    user.spec().operation("PodRestart", "replace", "demo-0-0", "demo-0-1");
    apply();

    assertThat(Headline.of(status()).state()).isEqualTo(Headline.State.HEALTHY);
    assertThat(env.kubernetes().store().list(Kinds.PVC))
        .hasSize(2)
        .noneMatch(StoredObject::terminating);
  }

  private void requestMemory(String amount) {
    JsonObject resources =
        JsonObject.of("resources", JsonObject.of("requests", JsonObject.of("memory", amount)));
    user.spec()
        .override(
            user.spec()
                .build()
                .overlaidBy(
                    JsonObject.of("podSpec", JsonObject.of("aerospikeContainer", resources))));
    apply();
  }

  private List<Uid> create() {
    env.operator().start();
    apply();
    return readyPods();
  }

  private void apply() {
    user.applySpec();
    env.engine().run(SETTLE_TIME);
  }

  private ClusterStatus status() {
    return user.cluster().orElseThrow().clusterStatus();
  }

  private List<Uid> readyPods() {
    return user.pods().stream().filter(pod -> pod.pod().ready()).map(StoredObject::uid).toList();
  }
}
