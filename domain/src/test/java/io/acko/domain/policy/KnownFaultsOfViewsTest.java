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
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.reconcile.Reconciler;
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

/** Faults in the field that come of old views, each by its number. */
class KnownFaultsOfViewsTest {

  /** What is done when the resource of a view is on its way out. */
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
    return new Reconciler("test", CircuitBreakerConfig.DEFAULT).decide(view, Clusters.NOON).plan();
  }

  /** Everything that is there belongs to the cluster that had the name before. */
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

  /** Deleted in an old view, and made anew under its name since. */
  @Test
  @Tag("B136")
  void aViewInWhichTheClusterGoesTakesNothingButItsOwnFinalizer() {
    ObservedCluster view = TestCluster.calm(3).view();
    assertThat(goingPlan(view).steps())
        .singleElement()
        .isInstanceOfSatisfying(
            Step.PatchMetadata.class,
            step -> {
              assertThat(step.amendment()).isInstanceOf(MetadataPatch.RemoveFinalizer.class);
              assertThat(step.precondition())
                  .isEqualTo(
                      new WritePrecondition(view.resource().uid(), view.resource().version()));
            });
  }

  @Test
  @Tag("B136")
  @Tag("B139")
  void whatAnEarlierClusterOfTheNameHadIsNeitherTakenNorChanged() {
    ObservedCluster view = ofAnother(TestCluster.calm(3).view());
    assertThat(plan(view).steps())
        .isNotEmpty()
        .allSatisfy(
            step ->
                assertThat(step)
                    .isInstanceOfSatisfying(
                        Step.Apply.class,
                        apply ->
                            assertThat(apply.expected()).as("only if there is none").isEmpty()));
  }

  /** Kubernetes keeps claims unless a set says otherwise, which then holds for a shrink, too. */
  @Test
  @Tag("B137")
  void noSetLeavesItsClaimsToBeDeleted() {
    JsonObject volume =
        Doc.of(
            "{storage: {volumes: [{name: d, cascadeDelete: true, source: {persistentVolume:"
                + " {size: 1Gi}}, aerospike: {path: /opt/aerospike/data}}]}}");
    ClusterSpec spec = ClusterSpec.read(Clusters.specDocument(3).overlaidBy(volume));

    assertThat(TestCluster.fresh(spec).view().objects().values())
        .filteredOn(object -> object.ref().kind() == ObjectKind.STATEFUL_SET)
        .singleElement()
        .satisfies(
            set -> {
              JsonObject desired = set.body().map("spec");
              assertThat(desired.list("volumeClaimTemplates").maps()).hasSize(1);
              assertThat(desired.get("persistentVolumeClaimRetentionPolicy")).isEmpty();
            });
  }

  /** One pass writes the whole status, so what an earlier one told is carried on and not wiped. */
  @Test
  @Tag("B145")
  void whatWasToldOfAPodOutlivesTheStatusOfLaterPasses() {
    TestCluster cluster = TestCluster.calm(3);
    cluster.wanting(TestCluster.changed(cluster.spec()));
    cluster.pass();
    cluster.later(Duration.ofSeconds(6)).pass();
    cluster.born("demo-0-2", 0, "0");
    cluster.pass();
    List<PodStatus> first = List.copyOf(cluster.status().pods().values());
    assertThat(first.get(2).lastRestart()).isPresent();
    assertThat(first.get(0).lastRestart()).as("that it is not known of").isEmpty();
    cluster.joined("A1");
    for (int i = 0; i < 5; i++) {
      cluster.later(Duration.ofSeconds(3)).pass();
    }
    assertThat(cluster.status().pods().get("demo-0-2").lastRestart())
        .isEqualTo(first.get(2).lastRestart());
  }

  /** The wish of a pass is what it saw at its beginning; a status that was written changes none. */
  @Test
  @Tag("F031")
  void aStatusThatIsWrittenInBetweenChangesNothingThatIsWanted() {
    TestCluster cluster = TestCluster.calm(3);
    cluster.wanting(TestCluster.changed(cluster.spec()));
    cluster.pass();
    assertThat(cluster.settled().status()).as("it announces").isPresent();
    assertThat(plan(cluster.view()).steps())
        .as("only others are kept off")
        .extracting(step -> step.target().kind())
        .containsExactly(ObjectKind.POD_DISRUPTION_BUDGET);
  }
}
