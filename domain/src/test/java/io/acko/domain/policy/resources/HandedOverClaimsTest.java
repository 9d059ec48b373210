package io.acko.domain.policy.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.StoredClaims;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WritePrecondition;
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

/** Claims that an earlier pod left, which a person lets a new one have. */
class HandedOverClaimsTest {
  private static final ObjectRef SET = new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0");
  private static final ObjectRef CLAIM = ObjectNames.claim("data", "demo-0-2");

  @Test
  @Tag("B026")
  @Tag("F062")
  void aClaimIsEmptiedOnceForThePodThatIsNamedAndThePodIsMadeOnlyThen() {
    TestCluster world = grown("deleteFiles").annotate(StalePvcCheck.ANNOTATION, "demo-0-2");

    assertThat(ScaleUpCalculator.replicas(world.view())).containsExactly(2);
    assertThat(StalePvcCheck.obstacle(world.view(), Rack.IMPLICIT, 2))
        .hasValueSatisfying(why -> assertThat(why).contains("is to be emptied"));
    Step.Annotate step = (Step.Annotate) steps(world).getFirst();
    ObservedObject claim = world.view().object(CLAIM).orElseThrow();
    assertThat(step)
        .isEqualTo(
            new Step.Annotate(
                CLAIM,
                ObjectNames.VOLUME_STATE,
                new VolumeInitState.Pending(VolumeInitState.Task.WIPE, mark(world)).text(),
                new WritePrecondition(claim.uid(), claim.version())));

    put(world, step.value());
    assertThat(steps(world)).isEmpty();
    assertThat(ScaleUpCalculator.replicas(world.view())).containsExactly(3);
  }

  @Test
  void nothingIsEmptiedThatNobodyNamed() {
    TestCluster world = grown("deleteFiles");

    assertThat(steps(world)).isEmpty();
    assertThat(ScaleUpCalculator.replicas(world.view())).containsExactly(2);
    assertThat(steps(world.annotate(StalePvcCheck.ANNOTATION, "demo-0-1"))).isEmpty();
  }

  /** As when a cluster was to grow and was not, before the pod had come up. */
  @Test
  void aClaimOnWhichNoServerEverRanIsNoObstacle() {
    TestCluster world = grown("none");
    put(
        world,
        new VolumeInitState.InProgress(VolumeInitState.Task.INIT, mark(world), new Uid("x"))
            .text());
    assertThat(ScaleUpCalculator.replicas(world.view())).containsExactly(3);

    put(world, new VolumeInitState.Pending(VolumeInitState.Task.INIT, "another").text());
    assertThat(ScaleUpCalculator.replicas(world.view())).containsExactly(2);
  }

  @Test
  void nothingIsEmptiedWhileAServerIsSilent() {
    TestCluster world = grown("deleteFiles").annotate(StalePvcCheck.ANNOTATION, "demo-0-2");
    world.pod("demo-0-0").silent();

    assertThat(steps(world)).isEmpty();
  }

  @Test
  void aClaimThatIsHandedOverAsItIsKeepsWhatIsOnIt() {
    TestCluster world = grown("none").annotate(StalePvcCheck.ANNOTATION, "demo-0-2");

    assertThat(steps(world)).isEmpty();
    assertThat(ScaleUpCalculator.replicas(world.view())).containsExactly(3);
  }

  /** Its pods would not wait, so the old records would come back although they were to go. */
  @Test
  void noPodIsMadeOntoAClaimThatIsToBeEmptiedAndCannotBe() {
    TestCluster world =
        TestCluster.calm(spec(2, "none", "none"))
            .claimed()
            .wantingOnly(spec(3, "none", "deleteFiles"))
            .withObject(left(spec(3, "none", "none")))
            .annotate(StalePvcCheck.ANNOTATION, "demo-0-2");

    assertThat(steps(world)).isEmpty();
    assertThat(ScaleUpCalculator.replicas(world.view())).containsExactly(2);
    assertThat(StalePvcCheck.obstacle(world.view(), Rack.IMPLICIT, 2))
        .hasValueSatisfying(
            why -> assertThat(why).contains("cannot be emptied", "delete the claim"));
  }

  /** A cluster of two that is to have a third, whose claim an earlier third has left. */
  private static TestCluster grown(String wipe) {
    TestCluster world =
        TestCluster.calm(spec(2, "deleteFiles", wipe))
            .claimed()
            .wantingOnly(spec(3, "deleteFiles", wipe))
            .withObject(left(spec(3, "deleteFiles", wipe)));
    put(world, "used former");
    return world;
  }

  private static ObservedObject left(ClusterSpec spec) {
    return TestCluster.calm(spec).claimed().view().object(CLAIM).orElseThrow();
  }

  private static void put(TestCluster world, String state) {
    ObservedObject claim = world.view().object(CLAIM).orElseThrow();
    world.withObject(StoredClaims.annotated(claim, ObjectNames.VOLUME_STATE, state));
  }

  private static String mark(TestCluster world) {
    return VolumeInitMarker.on(world.view().object(SET).orElseThrow()).orElseThrow().text();
  }

  private static ClusterSpec spec(int size, String init, String wipe) {
    JsonObject policy = JsonObject.build().put("initMethod", init).put("wipeMethod", wipe).build();
    return ClusterSpec.read(
        TestCluster.spec(size)
            .document()
            .with(
                "storage",
                StoredClaims.storage("1Gi", false).with("filesystemVolumePolicy", policy)));
  }

  private static List<Step> steps(TestCluster world) {
    return new PvcPolicy().examine(world.situation()) instanceof PolicyResult.Apply act
        ? act.steps()
        : List.of();
  }
}
