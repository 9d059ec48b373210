package io.acko.domain.state.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.RequiredMembers;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.scaleup.ScaleUpCalculator;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster is created again on the PVCs of a deleted cluster. */
class InheritedPvcsTest {
  @ParameterizedTest(name = "racks {0} become {1}")
  @CsvSource({"1 2, 1, rack 2", "1 2, 3, 'rack 1, rack 2'", "1, 0, rack 1"})
  void omittedRackMustBePutBack(String before, String after, String advised) {
    TestCluster cluster = recreated(spec(2, after), pvcsOf(spec(2, before)));

    assertThat(createdReplicas(cluster)).isEmpty();
    Problem problem = cluster.status().problem(Reason.SPEC_WOULD_LOSE_DATA).orElseThrow();
    assertThat(problem.advice().action()).startsWith("put " + advised + " back");
    assertThat(problem.advice().lastResorts()).hasSize(1);

    assertThat(createdReplicas(cluster.withUnappliedSpec(spec(2, before)))).isNotEmpty();
  }

  @Test
  void renamedVolumeMustBePutBack() {
    String renamed =
        "{storage: {volumes: [{name: other, aerospike: {path: /opt/aerospike/data},"
            + " source: {persistentVolume: {size: 10Gi}}}]}}";
    ClusterSpec spec = ClusterSpec.read(spec(2, "0").document().overlaidBy(Doc.of(renamed)));

    assertThat(unused(recreated(spec, pvcsOf(spec(2, "0"))))).hasSize(2);
  }

  @Test
  void renamedVolumeMustBePutBackAlthoughAnotherVolumeStays() {
    String volumes =
        "{storage: {volumes: [{name: %s, aerospike: {path: /opt/aerospike/data}, source: {persistentVolume: {size: 10Gi}}}, {name: logs, aerospike: {path: /logs}, source: {persistentVolume: {size: 1Gi}}}]}}";
    ClusterSpec before =
        ClusterSpec.read(spec(2, "0").document().overlaidBy(Doc.of(volumes.formatted("data"))));
    ClusterSpec after =
        ClusterSpec.read(spec(2, "0").document().overlaidBy(Doc.of(volumes.formatted("other"))));

    assertThat(unused(recreated(after, pvcsOf(before))))
        .extracting(Pvc::volume)
        .containsExactly("data", "data");
  }

  @Test
  void implicitRackStartsBesideTheListedRacksAndIsRequired() {
    TestCluster cluster = recreated(spec(2, "1"), pvcsOf(spec(2, "0")));
    pvcsOf(spec(2, "1")).forEach(cluster::withObject);

    assertThat(RequiredMembers.of(cluster.safety()).orElseThrow().count()).isEqualTo(4);
    assertThat(createdReplicas(cluster)).isEqualTo(Map.of("demo-0", 2, "demo-1", 2));
  }

  @Test
  void implicitRackCountsTowardsTheLimitOfEightNodes() {
    TestCluster cluster = recreated(spec(6, "1"), pvcsOf(spec(6, "0")));

    assertThat(createdReplicas(cluster)).isEqualTo(Map.of("demo-0", 6, "demo-1", 1));
    assertThat(ScaleUpCalculator.replicas(cluster.observed()))
        .as("after all steps")
        .containsExactly(2);
  }

  @Test
  void clusterThatWasTakenOverGetsAllItsPodsAlthoughItIsSmaller() {
    List<ObservedObject> pvcs =
        pvcsOf(spec(4, "0")).stream()
            .map(pvc -> PvcFixtures.labelled(pvc, Map.of(ObjectNames.CLUSTER_UID_LABEL, "former")))
            .toList();

    assertThat(createdReplicas(recreated(spec(2, "0"), pvcs))).isEqualTo(Map.of("demo-0", 4));
  }

  @ParameterizedTest(name = "rack {0}")
  @ValueSource(strings = {"0", "2"})
  void pvcsOfARackThatWasRemovedInOrderAreIgnored(String rack) {
    List<ObservedObject> pvcs =
        pvcsOf(spec(2, rack)).stream()
            .map(pvc -> PvcFixtures.annotated(pvc, ObjectNames.STALE, "true"))
            .toList();

    assertThat(createdReplicas(recreated(spec(2, "1"), pvcs))).isEqualTo(Map.of("demo-1", 2));
  }

  @Test
  void pvcsOfTheGoOperatorCountOnlyIfTheClusterWouldStartEmpty() {
    TestCluster cluster = recreated(spec(2, "1"), ofGoOperator(spec(2, "0")));
    assertThat(unused(cluster)).hasSize(2);

    ofGoOperator(spec(2, "1")).forEach(cluster::withObject);
    assertThat(createdReplicas(cluster)).isEqualTo(Map.of("demo-1", 2));
  }

  @ParameterizedTest(name = "rack {0}")
  @ValueSource(strings = {"0", "2"})
  void runningClusterWithoutAStatusInheritsNothing(String rack) {
    TestCluster cluster = TestCluster.stable(spec(2, "1")).withPvcs().status(ClusterStatus.NONE);
    pvcsOf(spec(2, rack)).forEach(cluster::withObject);

    assertThat(unused(cluster)).isEmpty();
    assertThat(InheritedPvcs.of(cluster.observed()).pods()).isEmpty();
  }

  @ParameterizedTest(name = "rack {0}")
  @CsvSource({"0, 2, 0", "2, 0, 2"})
  void rackWhoseStatefulSetWasNotCreatedIsNotForgotten(int rack, int started, int awaited) {
    TestCluster former = TestCluster.stable(spec(2, String.valueOf(rack)));
    TestCluster cluster = TestCluster.stable(spec(2, "1")).withPvcs().status(ClusterStatus.NONE);
    pvcsOf(former.spec()).forEach(cluster::withObject);
    former.observed().objects(ObjectKind.CONFIG_MAP).forEach(cluster::withObject);

    assertThat(InheritedPvcs.of(cluster.observed()).pods()).hasSize(started);
    assertThat(unused(cluster)).hasSize(awaited);
  }

  /** Reconciles a few times, and returns the replica count of each StatefulSet. */
  private static Map<String, Integer> createdReplicas(TestCluster cluster) {
    for (int i = 0; i < 3 && cluster.context().topology().statefulSets().isEmpty(); i++) {
      cluster.reconcile();
    }
    return cluster.context().topology().statefulSets().stream()
        .collect(Collectors.toMap(RackStatefulSet::name, RackStatefulSet::replicas));
  }

  private static List<Pvc> unused(TestCluster cluster) {
    return InheritedPvcs.of(cluster.observed()).unused();
  }

  private static TestCluster recreated(ClusterSpec spec, List<ObservedObject> pvcs) {
    TestCluster cluster = TestCluster.fresh(spec).status(ClusterStatus.NONE);
    cluster.podNames().forEach(cluster::without);
    cluster.observed().objects().keySet().forEach(cluster::withoutObject);
    pvcs.forEach(cluster::withObject);
    return cluster;
  }

  private static List<ObservedObject> ofGoOperator(ClusterSpec spec) {
    return pvcsOf(spec).stream().map(pvc -> PvcFixtures.labelled(pvc, Map.of())).toList();
  }

  private static List<ObservedObject> pvcsOf(ClusterSpec spec) {
    ObservedCluster observed = TestCluster.stable(spec).withPvcs().observed();
    return observed.objects(ObjectKind.PERSISTENT_VOLUME_CLAIM).toList();
  }

  /** Returns a spec with these rack IDs, such as "1 2". */
  private static ClusterSpec spec(int size, String racks) {
    ClusterSpec spec = Clusters.persistent(size);
    String listed = "{rackConfig: {racks: [{id: " + racks.replace(" ", "}, {id: ") + "}]}}";
    return racks.equals("0") ? spec : ClusterSpec.read(spec.document().overlaidBy(Doc.of(listed)));
  }
}
