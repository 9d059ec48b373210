package io.acko.domain.policy.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.preflight.SuccessorCheck;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.PodSpecHash;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class NodeBlockListPolicyTest {
  private static final Set<String> NODES = Set.of("a", "b", "c", "d");
  private static final Duration SOON = Duration.ofSeconds(6);

  /** Returns three pods on Kubernetes nodes a, b and c, with the given nodes blocked. */
  private static TestCluster blocking(String... nodes) {
    return blocking(Clusters.spec(3), nodes);
  }

  private static TestCluster blocking(ClusterSpec spec, String... nodes) {
    TestCluster cluster = TestCluster.stable(spec);
    List<String> names = cluster.podNames();
    for (int i = 0; i < names.size(); i++) {
      cluster.pod(names.get(i)).on(String.valueOf((char) ('a' + i)));
    }
    return cluster.withSpec(listing(spec, nodes)).withKubernetesNodes(NODES, Map.of());
  }

  private static ClusterSpec listing(ClusterSpec spec, String... nodes) {
    return ClusterSpec.read(
        spec.document()
            .overlaidBy(Doc.of("{k8sNodeBlockList: [" + String.join(", ", nodes) + "]}")));
  }

  private static List<String> taken(ReconcileDecision decision) {
    return decision.plan().steps().stream()
        .filter(WriteStep::removesPod)
        .map(step -> step.target().name())
        .toList();
  }

  /** Returns the pods that the next few reconciles disrupt. */
  private static List<String> takenSoon(TestCluster cluster) {
    for (int i = 0; i < 8; i++) {
      List<String> taken = taken(cluster.reconcile());
      if (!taken.isEmpty()) {
        return taken;
      }
      cluster.later(SOON);
    }
    return List.of();
  }

  @Test
  void movesUnreadyPodBeforeTheRollingRestartThatWaitsForIt() {
    for (boolean down : List.of(true, false)) {
      TestCluster cluster = blocking("a");
      cluster.withSpec(TestCluster.changed(cluster.spec()));
      TestCluster.Pod updated = cluster.addPod("demo-0-0", 0, TestCluster.KEY).on("a");
      var _ = down ? updated.down("CrashLoopBackOff") : updated.withUnreadySidecar();
      cluster.joined("B0B");
      assertThat(takenSoon(cluster)).as("down: %s", down).containsExactly("demo-0-0");
    }
  }

  private static PolicyResult.Wait held(TestCluster cluster) {
    return (PolicyResult.Wait) new NodeBlockListPolicy().evaluate(cluster.context());
  }

  @Test
  void keepsPodsOnOtherNodes() {
    assertThat(new NodeBlockListPolicy().evaluate(blocking("d").context()))
        .isInstanceOf(PolicyResult.InSync.class);
  }

  @Test
  void blockListIsNotInPodSpecHash() {
    ClusterSpec spec = Clusters.spec(3);
    assertThat(PodSpecHash.digest(listing(spec, "a", "b"), Rack.IMPLICIT))
        .isEqualTo(PodSpecHash.digest(spec, Rack.IMPLICIT));
  }

  @Test
  void movesOnlyAfterConfirmation() {
    TestCluster cluster = blocking("b");
    assertThat(taken(cluster.reconcile())).isEmpty();
    assertThat(cluster.operatorState().journal().current().orElseThrow().type())
        .isEqualTo(new DisruptionType.Restart(RestartReason.NODE_BLOCKED));
    cluster.later(SOON);
    assertThat(taken(cluster.reconcile())).as("evictions are blocked first").isEmpty();
    assertThat(takenSoon(cluster)).containsExactly("demo-0-1");
  }

  @Test
  @Tag("F131")
  void movesPodsOneAtATime() {
    TestCluster cluster =
        blocking("a", "b", "c").withKubernetesNodes(Set.of("a", "b", "c", "d", "e"), Map.of());
    assertThat(takenSoon(cluster)).containsExactly("demo-0-2");

    cluster.addPod("demo-0-2", 0, "AB1").on("d").server(ServerContainerState.RUNNING);
    cluster.later(SOON);
    for (int i = 0; i < 5; i++) {
      assertThat(taken(cluster.reconcile())).isEmpty();
      cluster.later(SOON);
    }
    cluster.pod("demo-0-2").server(ServerContainerState.READY);
    cluster.joined("AB1");
    assertThat(takenSoon(cluster)).containsExactly("demo-0-1");
  }

  @Test
  void unknownValueBlocksMove() {
    TestCluster cluster = blocking("b");
    cluster.pod("demo-0-0").unreachable();
    for (int i = 0; i < 5; i++) {
      assertThat(taken(cluster.reconcile())).isEmpty();
      cluster.later(SOON);
    }
  }

  @Test
  void waitsWithoutEligibleNode() {
    TestCluster cluster = blocking("b").withKubernetesNodes(Set.of("b"), Map.of());
    assertThat(held(cluster).reason().reason().text()).isEqualTo("NoEligibleNode");
    assertThat(held(cluster).reason().message())
        .contains("demo-0-1", "no Kubernetes node is outside spec.k8sNodeBlockList");
  }

  @Test
  void waitsWhenAntiAffinityLeavesNoNode() {
    ClusterSpec spec =
        ClusterSpec.read(
            Clusters.specDocument(3).overlaidBy(Doc.of("{podSpec: {multiPodPerHost: false}}")));
    TestCluster cluster = blocking(spec, "b").withKubernetesNodes(Set.of("a", "b", "c"), Map.of());
    assertThat(held(cluster).reason().reason().text()).isEqualTo("NoEligibleNode");
    cluster.withKubernetesNodes(NODES, Map.of());
    assertThat(held(cluster).reason().reason().text()).isEqualTo("ConfirmingStability");
  }

  /** A control-plane node is ready and has no database pod, but its taint keeps the pod away. */
  @Test
  void waitsIfTheOnlyFreeNodeIsTainted() {
    ClusterSpec spec =
        ClusterSpec.read(
            Clusters.specDocument(3).overlaidBy(Doc.of("{podSpec: {multiPodPerHost: false}}")));
    TestCluster cluster = blocking(spec, "b").withKubernetesNodes(NODES, Set.of("d"), Map.of());

    assertThat(held(cluster).reason().message()).contains("taints", "anti-affinity");
    assertThat(takenSoon(cluster)).isEmpty();
  }

  @Test
  void movesPodWhoseLocalPvcIsDeletedOnRestart() {
    TestCluster cluster = withClaims("b");
    JsonObject disposable =
        Doc.of("{storage: {deleteLocalStorageOnRestart: true, localStorageClasses: [local]}}");
    cluster.withSpec(ClusterSpec.read(cluster.spec().document().overlaidBy(disposable)));
    cluster.withKubernetesNodes(NODES, Map.of("pv-data-demo-0-1", Set.of("b")));

    assertThat(takenSoon(cluster)).containsExactly("demo-0-1");
  }

  @Test
  void withoutPreflightOnlyALocalVolumeKeepsThePod() {
    TestCluster cluster = withClaims("b");
    cluster.withSpec(
        ClusterSpec.read(
            cluster.spec().document().overlaidBy(Doc.of("{lifecycle: {preflight: false}}"))));

    cluster.withKubernetesNodes(Set.of("b"), Map.of("pv-data-demo-0-1", Set.of("b")));
    assertThat(takenSoon(cluster)).isEmpty();
    cluster.withKubernetesNodes(Set.of("b"), Map.of());
    assertThat(takenSoon(cluster)).containsExactly("demo-0-1");
  }

  @Test
  void waitsWhileNodeListIsUnknown() {
    TestCluster cluster = blocking("b").withUnwatched(UnwatchedResources.NOT_QUERIED);
    assertThat(held(cluster).reason().reason().text()).isEqualTo("NoEligibleNode");
  }

  /** The pod would stay Pending or be deleted repeatedly. */
  @Test
  @Tag("B033")
  void keepsPodWithNodeLocalPvc() {
    TestCluster cluster = withClaims("b");
    assertThat(SuccessorCheck.addTo(UnwatchedResourceQuery.NOTHING, cluster.observed()).volumes())
        .containsExactly("pv-data-demo-0-1");
    cluster.withKubernetesNodes(NODES, Map.of("pv-data-demo-0-1", Set.of("b")));
    assertThat(held(cluster).reason().message())
        .contains("demo-0-1", "no other Kubernetes node can access PVC data-demo-0-1");
    for (int i = 0; i < 5; i++) {
      assertThat(taken(cluster.reconcile())).isEmpty();
      cluster.later(SOON);
    }
  }

  @Test
  void movesPodWithAccessiblePvc() {
    TestCluster cluster = withClaims("b");
    cluster.withKubernetesNodes(NODES, Map.of("pv-data-demo-0-1", Set.of("b", "d")));
    assertThat(takenSoon(cluster)).containsExactly("demo-0-1");
  }

  private static TestCluster withClaims(String... nodes) {
    JsonObject volume =
        Doc.of(
            "{storage: {volumes: [{name: data, source: {persistentVolume: {size: 1Gi, storageClass: local}},"
                + " aerospike: {path: /opt/aerospike/data}}]}}");
    TestCluster cluster =
        blocking(ClusterSpec.read(Clusters.specDocument(3).overlaidBy(volume)), nodes).withPvcs();
    cluster.observed().objects().values().stream()
        .filter(object -> object.ref().name().startsWith("data-"))
        .forEach(pvc -> cluster.withObject(bound(pvc)));
    return cluster;
  }

  private static ObservedObject bound(ObservedObject pvc) {
    JsonObject spec =
        pvc.body().map("spec").with("volumeName", JsonValue.of("pv-" + pvc.ref().name()));
    return new ObservedObject(
        pvc.ref(),
        pvc.uid(),
        pvc.version(),
        pvc.owner(),
        pvc.terminating(),
        pvc.body().with("spec", spec));
  }

  /** The replacement runs elsewhere, so waiting for this pod is pointless. */
  @Test
  void replacesDeadPodOnBlockedNode() {
    TestCluster cluster = blocking("b");
    cluster.pod("demo-0-1").down("Error: disk is gone");
    cluster
        .pod("demo-0-0")
        .responses()
        .set("statistics/cluster_size", "2")
        .set("cluster-stable", "AB2");
    cluster.joined("AB2");
    boolean gone = false;
    for (int i = 0; i < 10 && !gone; i++) {
      gone =
          cluster.reconcile().plan().steps().stream()
              .anyMatch(step -> step.target().name().equals("demo-0-1"));
      cluster.later(SOON);
    }
    assertThat(gone).isTrue();
  }

  @Test
  void readsNoNodesWhenNoPodMustMove() {
    UnwatchedResourceQuery none = UnwatchedResourceQuery.NOTHING;
    assertThat(SuccessorCheck.addTo(none, blocking("d").observed()).isEmpty()).isTrue();
    assertThat(SuccessorCheck.addTo(none, blocking("b").observed()).listNodes()).isTrue();
  }
}
