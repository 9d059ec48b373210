package io.acko.domain.policy.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.FullText;
import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.scaleup.ScaleUpCalculator;
import io.acko.domain.state.scaleup.StalePvcCheck;
import io.acko.domain.state.storage.VolumeInitMarker;
import io.acko.domain.state.storage.VolumeInitState;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the reuse of PVCs that a scaled-down pod left behind. */
class ReusedPvcTest {
  private static final ObjectRef SET = new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0");
  private static final ObjectRef CLAIM = ObjectNames.pvc("data", "demo-0-2");

  @Test
  @Tag("B026")
  @Tag("F062")
  void marksApprovedPvcForWipeBeforeCreatingPod() {
    TestCluster cluster = grown("deleteFiles").annotate(StalePvcCheck.ANNOTATION, "demo-0-2");

    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(2);
    assertThat(StalePvcCheck.blocker(cluster.observed(), Rack.IMPLICIT, 2))
        .hasValueSatisfying(why -> assertThat(FullText.of(why)).contains("will be wiped"));
    WriteStep.Annotate step = (WriteStep.Annotate) steps(cluster).getFirst();
    ObservedObject pvc = cluster.observed().object(CLAIM).orElseThrow();
    assertThat(step)
        .isEqualTo(
            new WriteStep.Annotate(
                CLAIM,
                ObjectNames.VOLUME_STATE,
                new VolumeInitState.Pending(VolumeInitState.Task.WIPE, mark(cluster)).text(),
                new WritePrecondition(pvc.uid(), pvc.version())));

    put(cluster, step.value());
    assertThat(steps(cluster)).isEmpty();
    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(3);
  }

  @Test
  void wipesNothingWithoutApproval() {
    TestCluster cluster = grown("deleteFiles");

    assertThat(steps(cluster)).isEmpty();
    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(2);
    assertThat(steps(cluster.annotate(StalePvcCheck.ANNOTATION, "demo-0-1"))).isEmpty();
  }

  /** A scale-up was reverted before the pod started. */
  @Test
  void unusedPvcDoesNotBlockScaleUp() {
    TestCluster cluster = grown("none");
    put(
        cluster,
        new VolumeInitState.InProgress(VolumeInitState.Task.INIT, mark(cluster), new Uid("x"))
            .text());
    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(3);

    put(cluster, new VolumeInitState.Pending(VolumeInitState.Task.INIT, "another").text());
    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(2);
  }

  @Test
  void wipesNothingWhileNodeIsUnreachable() {
    TestCluster cluster = grown("deleteFiles").annotate(StalePvcCheck.ANNOTATION, "demo-0-2");
    cluster.pod("demo-0-0").unreachable();

    assertThat(steps(cluster)).isEmpty();
  }

  @Test
  void keepsDataWithoutWipeMethod() {
    TestCluster cluster = grown("none").annotate(StalePvcCheck.ANNOTATION, "demo-0-2");

    assertThat(steps(cluster)).isEmpty();
    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(3);
  }

  /** The pod would not wait for the wipe, so stale records would return. */
  @Test
  void blocksScaleUpIfPvcCannotBeWiped() {
    TestCluster cluster =
        TestCluster.stable(spec(2, "none", "none"))
            .withPvcs()
            .withUnappliedSpec(spec(3, "none", "deleteFiles"))
            .withObject(left(spec(3, "none", "none")))
            .annotate(StalePvcCheck.ANNOTATION, "demo-0-2");

    assertThat(steps(cluster)).isEmpty();
    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(2);
    assertThat(StalePvcCheck.blocker(cluster.observed(), Rack.IMPLICIT, 2))
        .hasValueSatisfying(
            why -> assertThat(FullText.of(why)).contains("cannot be wiped", "delete the PVC"));
  }

  /** Returns a cluster scaling from two to three pods, with a stale PVC for the third. */
  private static TestCluster grown(String wipe) {
    TestCluster cluster =
        TestCluster.stable(spec(2, "deleteFiles", wipe))
            .withPvcs()
            .withUnappliedSpec(spec(3, "deleteFiles", wipe))
            .withObject(left(spec(3, "deleteFiles", wipe)));
    put(cluster, "used former");
    return cluster;
  }

  private static ObservedObject left(ClusterSpec spec) {
    ObservedObject pvc = TestCluster.stable(spec).withPvcs().observed().object(CLAIM).orElseThrow();
    return PvcFixtures.annotated(pvc, ObjectNames.STALE, "true");
  }

  private static void put(TestCluster cluster, String state) {
    ObservedObject pvc = cluster.observed().object(CLAIM).orElseThrow();
    cluster.withObject(PvcFixtures.annotated(pvc, ObjectNames.VOLUME_STATE, state));
  }

  private static String mark(TestCluster cluster) {
    return VolumeInitMarker.on(cluster.observed().object(SET).orElseThrow()).orElseThrow().text();
  }

  private static ClusterSpec spec(int size, String init, String wipe) {
    JsonObject policy = JsonObject.build().put("initMethod", init).put("wipeMethod", wipe).build();
    return ClusterSpec.read(
        TestCluster.spec(size)
            .document()
            .with(
                "storage",
                PvcFixtures.storage("1Gi", false).with("filesystemVolumePolicy", policy)));
  }

  private static List<WriteStep> steps(TestCluster cluster) {
    return new PvcPolicy().evaluate(cluster.context()) instanceof PolicyResult.Apply act
        ? act.steps()
        : List.of();
  }
}
