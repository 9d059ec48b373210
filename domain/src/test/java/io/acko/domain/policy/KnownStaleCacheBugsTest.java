package io.acko.domain.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.ReconcilePlan;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.PodStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Regression tests for known stale-cache bugs, tagged with their IDs. */
class KnownStaleCacheBugsTest {

  /** Returns the plan for the same observation with a deletion timestamp. */
  static ReconcilePlan goingPlan(ObservedCluster view) {
    ClusterResource there = view.resource();
    ClusterResource going =
        new ClusterResource(
            there.key(),
            there.uid(),
            there.version(),
            there.generation(),
            true,
            there.finalizers(),
            there.annotations(),
            there.spec(),
            there.status());
    return plan(view.withResource(going));
  }

  private static ReconcilePlan plan(ObservedCluster view) {
    return new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT)
        .plan(view, Clusters.NOON)
        .plan();
  }

  /** Assigns all objects to an earlier cluster with the same name. */
  private static ObservedCluster ofAnother(ObservedCluster view) {
    TreeMap<ObjectRef, ObservedObject> objects = new TreeMap<>();
    view.objects()
        .forEach(
            (ref, object) ->
                objects.put(
                    ref,
                    new ObservedObject(
                        ref,
                        object.uid(),
                        object.version(),
                        Optional.of(new Uid("uid-before")),
                        object.terminating(),
                        object.body())));
    return ObservedCluster.of(view.resource(), objects, view.pods(), view.kubernetes().seenUpTo())
        .withNodes(view.aerospike().nodes());
  }

  /** The cache shows the deleted cluster, which has since been recreated. */
  @Test
  @Tag("B136")
  void staleDeletionRemovesOnlyOwnFinalizer() {
    ObservedCluster view = TestCluster.stable(3).observed();
    assertThat(goingPlan(view).steps())
        .singleElement()
        .isInstanceOfSatisfying(
            WriteStep.PatchMetadata.class,
            step -> {
              assertThat(step.patch()).isInstanceOf(MetadataPatch.RemoveFinalizer.class);
              assertThat(step.precondition())
                  .isEqualTo(
                      new WritePrecondition(view.resource().uid(), view.resource().version()));
            });
  }

  @Test
  @Tag("B136")
  @Tag("B139")
  void ignoresObjectsOfEarlierClusterWithSameName() {
    ObservedCluster view = ofAnother(TestCluster.stable(3).observed());
    assertThat(plan(view).steps())
        .isNotEmpty()
        .allSatisfy(
            step ->
                assertThat(step)
                    .isInstanceOfSatisfying(
                        WriteStep.Apply.class,
                        apply ->
                            assertThat(apply.expected()).as("only if there is none").isEmpty()));
  }

  /** A PVC retention policy of Delete would also apply to a scale-down. */
  @Test
  @Tag("B137")
  void statefulSetRetainsPvcs() {
    JsonObject volume =
        Doc.of(
            "{storage: {volumes: [{name: d, cascadeDelete: true, source: {persistentVolume:"
                + " {size: 1Gi}}, aerospike: {path: /opt/aerospike/data}}]}}");
    ClusterSpec spec = ClusterSpec.read(Clusters.specDocument(3).overlaidBy(volume));

    assertThat(TestCluster.fresh(spec).observed().objects().values())
        .filteredOn(object -> object.ref().kind() == ObjectKind.STATEFUL_SET)
        .singleElement()
        .satisfies(
            set -> {
              JsonObject desired = set.body().map("spec");
              assertThat(desired.list("volumeClaimTemplates").maps()).hasSize(1);
              assertThat(desired.get("persistentVolumeClaimRetentionPolicy")).isEmpty();
            });
  }

  /** Each reconcile writes the whole status, so it must carry over earlier values. */
  @Test
  @Tag("B145")
  void podStatusSurvivesLaterReconciles() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    cluster.reconcile();
    cluster.later(Duration.ofSeconds(6)).reconcile();
    cluster.addPod("demo-0-2", 0, "0");
    cluster.reconcile();
    List<PodStatus> first = List.copyOf(cluster.status().pods().values());
    assertThat(first.get(2).lastRestart()).isPresent();
    assertThat(first.get(0).lastRestart()).as("no restart is known").isEmpty();
    cluster.joined("A1");
    for (int i = 0; i < 5; i++) {
      cluster.later(Duration.ofSeconds(3)).reconcile();
    }
    assertThat(cluster.status().pods().get("demo-0-2").lastRestart())
        .isEqualTo(first.get(2).lastRestart());
  }

  @Test
  @Tag("F031")
  void statusWriteDoesNotChangeDesiredState() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    cluster.reconcile();
    assertThat(cluster.lastResult().status()).as("the disruption is recorded").isPresent();
    assertThat(plan(cluster.observed()).steps())
        .as("only evictions are blocked")
        .extracting(step -> step.target().kind())
        .containsExactly(ObjectKind.POD_DISRUPTION_BUDGET);
  }
}
