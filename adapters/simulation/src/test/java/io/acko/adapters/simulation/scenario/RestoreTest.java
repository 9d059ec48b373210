package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.OperationState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters that lose their status, or whose resource is recreated beside its objects. */
@SimulationTest
class RestoreTest {
  private static final String UNIQUE = "demo.default";

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(5);
  private final ObjectStore store = cluster.env().kubernetes().store();

  private final List<String> createdPods = new ArrayList<>();

  private void startAndRecordNewPods() {
    cluster.spec().size(3).pvcs(true);
    cluster.withTimeout(Duration.ofMinutes(10)).startOperator();
    apply(ClusterPhase.COMPLETED);
    store.listen(
        change -> {
          if (change.isOf(Kinds.POD) && change.kind() == StoreChange.Kind.ADDED) {
            createdPods.add(change.key().name());
          }
        });
  }

  private void apply(ClusterPhase expected) {
    cluster.edit(_ -> {});
    settle(expected);
  }

  private void settle(ClusterPhase expected) {
    cluster.advance(Duration.ofMinutes(10));
    assertThat(cluster.status().phase()).as(cluster.status().phaseReason()).contains(expected);
  }

  private void orphan() {
    cluster.env().user().deleteClusterOrphaningObjects();
    cluster.await(cluster.env().user()::isGone);
    cluster.advance(Duration.ofMinutes(1));
  }

  private void assertClusterName(String name) {
    assertThat(cluster.status().pods().values())
        .hasSize(3)
        .allSatisfy(pod -> assertThat(pod.clusterName()).contains(name));
  }

  @ParameterizedTest(name = "hibernated: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("B198")
  @Tag("full")
  void adoptsOrphanedObjectsAndKeepsTheirPvcs(boolean hibernated) {
    startAndRecordNewPods();
    ClusterPhase phase = hibernated ? ClusterPhase.HIBERNATED : ClusterPhase.COMPLETED;
    cluster.spec().hibernated(hibernated);
    apply(phase);
    List<ObjectKey> owned = ownedObjects();

    orphan();
    apply(phase);

    assertThat(ownedObjects()).isNotEmpty().containsExactlyInAnyOrderElementsOf(owned);
    assertThat(store.list(Kinds.PVC)).hasSize(3).noneMatch(StoredObject::terminating);
    assertThat(createdPods).isEmpty();
    cluster.spec().hibernated(false).protoFdMax(20_000);
    apply(ClusterPhase.COMPLETED);
    assertThat(createdPods).contains("demo-0-0", "demo-0-1", "demo-0-2");
  }

  private List<ObjectKey> ownedObjects() {
    Optional<Uid> uid = cluster.env().user().cluster().map(StoredObject::uid);
    return store.everything().stream()
        .filter(object -> object.owner().equals(uid))
        .map(StoredObject::key)
        .toList();
  }

  @Test
  @Tag("B198")
  void deletedClusterInStaleCacheAdoptsNothing() {
    startAndRecordNewPods();
    cluster.env().kubernetes().watches().drop(Kinds.CLUSTER, Duration.ofSeconds(30));

    orphan();

    assertThat(store.list(Kinds.STATEFUL_SET))
        .singleElement()
        .matches(set -> set.owner().isEmpty());
    assertThat(cluster.env().user().pods()).hasSize(3);
  }

  @ParameterizedTest(name = "after {0} restarts")
  @ValueSource(ints = {1, 2, 3})
  @Tag("full")
  void statusLossRestartsEachPodOfAnOperationOnce(int restarts) {
    startAndRecordNewPods();
    cluster.edit(spec -> spec.operation("PodRestart", "one"));
    cluster.await(() -> createdPods.size() == restarts);

    cluster.env().user().wipeStatus();
    settle(ClusterPhase.COMPLETED);
    cluster.env().user().wipeStatus();
    settle(ClusterPhase.COMPLETED);
    orphan();
    apply(ClusterPhase.COMPLETED);

    assertThat(createdPods).containsExactlyInAnyOrder("demo-0-0", "demo-0-1", "demo-0-2");
    assertThat(cluster.status().operatorState().operation().map(OperationState::stage))
        .contains(OperationState.Stage.COMPLETED);
  }

  /** A cluster from ACKO has the same objects as one that sets ACKO's default. */
  @ParameterizedTest
  @ValueSource(strings = {"demo", UNIQUE})
  @Tag("full")
  void keepsItsDefaultClusterName(String name) {
    if (name.equals(UNIQUE)) {
      cluster.spec().withoutClusterName();
    }
    startAndRecordNewPods();
    cluster.spec().withoutClusterName();
    apply(ClusterPhase.COMPLETED);
    assertClusterName(name);

    cluster.spec().hibernated(true);
    apply(ClusterPhase.HIBERNATED);
    cluster.env().user().wipeStatus();
    cluster.env().user().delete("ConfigMap", "demo-0-config");
    cluster.spec().hibernated(false);
    apply(ClusterPhase.COMPLETED);
    assertClusterName(name);

    orphan();
    cluster.env().user().delete("ConfigMap", "demo-0-config");
    cluster.env().user().delete(Kinds.STATEFUL_SET, "demo-0");
    cluster.await(() -> cluster.env().user().pods().isEmpty());
    apply(ClusterPhase.COMPLETED);
    assertClusterName(name);
  }

  @Test
  void rejectsTheFormerDefaultOnANewCluster() {
    cluster.spec().withoutClusterName();
    startAndRecordNewPods();

    JsonObject renamed = Doc.of("{aerospikeConfig: {service: {cluster-name: demo}}}");
    cluster.spec().override(cluster.spec().build().overlaidBy(renamed));
    apply(ClusterPhase.BACKOFF_ACTIVE);

    assertThat(cluster.status().lastReconcileError()).contains("cluster-name", UNIQUE);
    assertThat(createdPods).isEmpty();
  }

  @ParameterizedTest(name = "hibernated: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("B199")
  void protectsExistingPvcsFromArgoCd(boolean hibernated) {
    startAndRecordNewPods();
    ClusterPhase phase = hibernated ? ClusterPhase.HIBERNATED : ClusterPhase.COMPLETED;
    cluster.spec().hibernated(hibernated);
    apply(phase);

    for (StoredObject pvc : List.copyOf(store.list(Kinds.PVC))) {
      JsonObject old = JsonObject.of(ObjectNames.CASCADE_DELETE, "true");
      store.edit(
          StoreWriter.USER,
          pvc.key(),
          WriteCondition.ANY,
          whole -> whole.with("metadata", whole.map("metadata").with("annotations", old)));
    }
    settle(phase);

    assertThat(store.list(Kinds.PVC))
        .hasSize(3)
        .allSatisfy(
            pvc ->
                assertThat(pvc.metadata().map("annotations").texts())
                    .containsEntry("argocd.argoproj.io/sync-options", "Prune=false,Delete=false")
                    .containsEntry("argocd.argoproj.io/compare-options", "IgnoreExtraneous"));
  }
}
