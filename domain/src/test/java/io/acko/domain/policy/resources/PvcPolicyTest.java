package io.acko.domain.policy.resources;

import static io.acko.domain.policy.ScaleDowns.completeRemoval;
import static io.acko.domain.policy.ScaleDowns.next;
import static io.acko.domain.policy.ScaleDowns.rescale;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.storage.LocalPvcs;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PvcPolicyTest {
  private static final ObjectRef LAST = ObjectNames.pvc("data", "demo-0-2");

  @Test
  void doesNotRewriteUnchangedPvcs() {
    assertThat(steps(world("1Gi", true))).isEmpty();
  }

  @Test
  void labelsPvcCreatedByAcko() {
    TestCluster cluster = world("1Gi", true);
    ObservedObject pvc = claim(cluster, LAST);
    Map<String, String> peers = Clusters.resource(cluster.spec()).names().labels();
    cluster.withObject(PvcFixtures.labelled(pvc, peers));

    List<WriteStep> steps = steps(cluster);

    assertThat(steps).hasSize(1);
    JsonObject body = ((WriteStep.Apply) steps.getFirst()).manifest().body();
    assertThat(body.text("metadata", "labels", ObjectNames.CLUSTER_UID_LABEL))
        .contains(Clusters.UID.text());
    assertThat(body.text("metadata", "annotations", ObjectNames.CASCADE_DELETE)).contains("true");
    assertThat(body.text("spec", "resources", "requests", "storage")).contains("1Gi");
    assertThat(((WriteStep.Apply) steps.getFirst()).expected()).contains(pvc.uid());
  }

  @Test
  @Tag("B137")
  @Tag("F048")
  void ignoresPvcOfOtherCluster() {
    TestCluster cluster = world("1Gi", true);
    ObservedObject pvc = claim(cluster, LAST);
    cluster.withObject(
        PvcFixtures.labelled(
            pvc,
            Map.of(
                ObjectNames.CLUSTER_UID_LABEL, "another",
                ObjectNames.RACK_LABEL, "0",
                ObjectNames.VOLUME_LABEL, "data")));
    assertThat(steps(cluster)).isEmpty();
    cluster.without("demo-0-2").replicas("demo-0", 2).withSpec(spec(2, "1Gi", true));
    assertThat(steps(cluster)).isEmpty();
  }

  @Test
  void adoptsPvcOfFormerClusterOnlyWithPod() {
    TestCluster cluster = world("1Gi", true);
    TreeMap<String, String> formers =
        new TreeMap<>(Clusters.resource(cluster.spec()).names().rackLabels(0));
    formers.put(ObjectNames.CLUSTER_UID_LABEL, "former");
    formers.put(ObjectNames.VOLUME_LABEL, "data");
    ObservedObject former = PvcFixtures.labelled(claim(cluster, LAST), formers);

    assertThat(steps(cluster.withObject(former)))
        .hasSize(1)
        .allMatch(step -> step.target().equals(LAST) && step instanceof WriteStep.Apply);
    assertThat(steps(left(true).withObject(former))).isEmpty();
    assertThat(left(true).withObject(former).deleting().reconcile().plan().steps())
        .noneMatch(step -> step.target().equals(LAST));
  }

  @Test
  @Tag("F048")
  void doesNotClaimPvcByNameSuffix() {
    TestCluster cluster = world("1Gi", true);
    ObservedObject pvc = claim(cluster, LAST);
    ObjectRef other = new ObjectRef(ObjectKind.PERSISTENT_VOLUME_CLAIM, "data-x-demo-0-7");
    Map<String, String> peers = Clusters.resource(cluster.spec()).names().labels();
    cluster.withObject(
        new ObservedObject(
            other,
            pvc.uid(),
            pvc.version(),
            pvc.owner(),
            false,
            PvcFixtures.labelled(pvc, peers).body()));
    assertThat(steps(cluster)).isEmpty();
  }

  @Test
  @Tag("B031")
  @Tag("B036")
  void expandsButNeverShrinksPvcs() {
    TestCluster cluster = world("1Gi", true).withUnappliedSpec(spec(3, "2Gi", true));
    assertThat(steps(cluster))
        .hasSize(3)
        .allSatisfy(
            step ->
                assertThat(
                        ((WriteStep.Apply) step)
                            .manifest()
                            .body()
                            .text("spec", "resources", "requests", "storage"))
                    .contains("2Gi"));
    for (String same : List.of("1024Mi", "0.5Gi")) {
      assertThat(steps(world("1Gi", true).withUnappliedSpec(spec(3, same, true))))
          .as(same)
          .isEmpty();
    }
  }

  /** The PVC requests 1Gi, as does the PVC of a pod that is added after the edit. */
  @ParameterizedTest
  @CsvSource({"8Gi, 2Gi, 1Gi", "8Gi, 8192Mi, 1Gi", "8Gi, 9Gi, 9Gi", "1Gi, 2Gi, 2Gi"})
  void resizesOnlyAVolumeThatIsSmallerThanTheSpec(String capacity, String size, String request) {
    TestCluster cluster = world("1Gi", true).withUnappliedSpec(spec(3, size, true));
    JsonObject status = Doc.of("{status: {capacity: {storage: %s}}}".formatted(capacity));
    for (String pod : cluster.podNames()) {
      ObservedObject pvc = claim(cluster, ObjectNames.pvc("data", pod));
      cluster.withObject(PvcFixtures.withBody(pvc, pvc.body().overlaidBy(status)));
    }
    boolean resizes = !request.equals("1Gi");

    assertThat(cluster.reconcile().plan().steps())
        .filteredOn(step -> step.target().kind() == ObjectKind.PERSISTENT_VOLUME_CLAIM)
        .map(step -> ((WriteStep.Apply) step).manifest().body())
        .map(body -> body.text("spec", "resources", "requests", "storage").orElseThrow())
        .isEqualTo(Collections.nCopies(resizes ? 3 : 0, request));
  }

  /** PVC templates are immutable, and recreating the StatefulSet would orphan its pods. */
  @Test
  @Tag("B174")
  void statefulSetKeepsOriginalPvcSize() {
    TestCluster cluster = world("1Gi", true).withUnappliedSpec(spec(3, "2Gi", true));
    assertThat(cluster.reconcile().plan().steps())
        .extracting(step -> step.target().kind())
        .containsOnly(ObjectKind.PERSISTENT_VOLUME_CLAIM);
  }

  @Test
  void releasesLocalPvcOnlyOnce() {
    TestCluster cluster = TestCluster.stable(PvcFixtures.local(3, "local", true)).withPvcs();
    List<String> restarted = List.of("demo-0-2");
    assertThat(LocalPvcs.release(cluster.observed(), restarted))
        .map(WriteStep::target)
        .containsExactly(LAST);

    cluster.withObject(PvcFixtures.terminating(claim(cluster, LAST)));

    assertThat(LocalPvcs.release(cluster.observed(), restarted)).isEmpty();
  }

  @Test
  @Tag("B025")
  @Tag("F046")
  void deletesPvcAfterScaleDownOnceStable() {
    TestCluster cluster = world("1Gi", true).withSpec(spec(2, "1Gi", true));
    WriteStep.Scale step = rescale(cluster);
    completeRemoval(cluster, step, "A2");
    assertThat(next(cluster, Duration.ofMinutes(1)).getLast())
        .isInstanceOf(WriteStep.SendInfoCommands.class);
    ObservedObject pvc = claim(cluster, LAST);

    assertThat(next(cluster, Duration.ofMinutes(1)))
        .containsExactly(
            new WriteStep.Delete(
                LAST,
                new WritePrecondition(pvc.uid(), pvc.version()),
                "its pod was scaled down and cascadeDelete is true"));
  }

  @Test
  void keepsPvcWithoutCascadeDelete() {
    TestCluster cluster = world("1Gi", false).withSpec(spec(2, "1Gi", false));
    completeRemoval(cluster, rescale(cluster), "A2");
    ObservedObject pvc = claim(cluster, LAST);
    assertThat(next(cluster, Duration.ofMinutes(1))).hasSize(2).startsWith(markedStale(pvc));
    cluster.withObject(PvcFixtures.annotated(pvc, ObjectNames.STALE, "true"));
    assertThat(next(cluster, Duration.ofMinutes(5))).isEmpty();
  }

  @Test
  void keepsPvcsWhileNodeIsUnreachableOrMissing() {
    TestCluster silent = left(true);
    silent.pod("demo-0-0").unreachable();
    assertThat(steps(silent)).isEmpty();

    TestCluster missing = world("1Gi", true).without("demo-0-2");
    assertThat(steps(missing)).isEmpty();
  }

  /** The rack's storage is no longer in the spec (F047). */
  @Test
  @Tag("B034")
  @Tag("F047")
  void removedRackUsesCascadeDeleteAnnotation() {
    for (boolean cascade : List.of(true, false)) {
      ObservedObject former = claim(world("1Gi", cascade), LAST);
      JsonObject rack = JsonObject.build().put("id", 7).build();
      JsonObject racks = JsonObject.build().put("racks", JsonArray.of(rack)).build();
      TestCluster cluster =
          TestCluster.stable(
                  ClusterSpec.read(TestCluster.spec(3).document().with("rackConfig", racks)))
              .withObject(former);
      assertThat(steps(cluster))
          .singleElement()
          .matches(
              step ->
                  cascade ? step instanceof WriteStep.Delete : step.equals(markedStale(former)));
    }
  }

  @Test
  @Tag("B080")
  @Tag("B154")
  @Tag("F068")
  @Tag("F069")
  void deletesStatefulSetsThenPvcsThenFinalizer() {
    TestCluster cluster = world("1Gi", true).deleting();
    Map<String, String> peers = Clusters.resource(cluster.spec()).names().labels();
    cluster.withObject(PvcFixtures.labelled(claim(cluster, LAST), peers));
    ObjectRef set = new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0");

    WriteStep mark = cluster.copy().reconcile().plan().steps().getFirst();
    assertThat(mark).isInstanceOf(WriteStep.Apply.class);
    assertThat(mark.target()).isEqualTo(LAST);
    cluster.withPvcs();
    assertThat(cluster.copy().reconcile().plan().steps())
        .hasSize(1)
        .allMatch(WriteStep.Delete.class::isInstance)
        .allMatch(step -> step.target().equals(set));
    cluster.withoutObject(set);
    cluster.podNames().forEach(cluster::without);
    List<WriteStep> pvcs = cluster.copy().reconcile().plan().steps();
    assertThat(pvcs).hasSize(3).allMatch(WriteStep.Delete.class::isInstance);
    pvcs.forEach(
        step -> cluster.withObject(PvcFixtures.terminating(claim(cluster, step.target()))));
    assertThat(cluster.copy().reconcile().plan().steps()).isEmpty();
    pvcs.forEach(step -> cluster.withoutObject(step.target()));
    assertThat(cluster.copy().reconcile().plan().steps().getFirst())
        .isInstanceOf(WriteStep.PatchMetadata.class);
  }

  @Test
  void removesFinalizerImmediatelyWhenPvcsAreKept() {
    TestCluster cluster = world("1Gi", false).deleting();
    assertThat(cluster.reconcile().plan().steps())
        .hasSize(1)
        .allMatch(WriteStep.PatchMetadata.class::isInstance);
  }

  /** Returns a stable, scaled-down cluster whose last PVC still exists. */
  private static WriteStep markedStale(ObservedObject pvc) {
    return WriteStep.Annotate.of(pvc, ObjectNames.STALE, "true");
  }

  private static TestCluster left(boolean cascade) {
    TestCluster two = TestCluster.stable(spec(2, "1Gi", cascade)).withPvcs();
    ObservedObject last = claim(world("1Gi", cascade), LAST);
    return two.withObject(last);
  }

  private static TestCluster world(String size, boolean cascade) {
    return TestCluster.stable(spec(3, size, cascade)).withPvcs();
  }

  private static ClusterSpec spec(int size, String volume, boolean cascade) {
    return ClusterSpec.read(
        TestCluster.spec(size).document().with("storage", PvcFixtures.storage(volume, cascade)));
  }

  private static ObservedObject claim(TestCluster cluster, ObjectRef ref) {
    return cluster.observed().object(ref).orElseThrow();
  }

  private static List<WriteStep> steps(TestCluster cluster) {
    return new PvcPolicy().evaluate(cluster.context()) instanceof PolicyResult.Apply act
        ? act.steps()
        : List.of();
  }

  @Test
  void lowersOnlyARequestThatTheDriverHasRefused() {
    JsonObject refused =
        Doc.of(
            "{spec: {resources: {requests: {storage: 9Gi}}}, status: {capacity: {storage: 1Gi}, conditions: [{type: ControllerResizeError, status: True, message: quota}]}}");
    TestCluster cluster = world("2Gi", true);
    ObservedObject pvc = claim(cluster, LAST);
    cluster.withObject(PvcFixtures.withBody(pvc, pvc.body().overlaidBy(refused.without("status"))));
    assertThat(steps(cluster)).isEmpty();

    cluster.withObject(PvcFixtures.withBody(pvc, pvc.body().overlaidBy(refused)));
    assertThat(
            ((WriteStep.Apply) steps(cluster).getFirst())
                .manifest()
                .body()
                .text("spec", "resources", "requests", "storage"))
        .contains("2Gi");
  }
}
