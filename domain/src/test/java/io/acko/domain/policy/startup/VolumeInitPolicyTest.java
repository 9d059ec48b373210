package io.acko.domain.policy.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.StoredClaims;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.storage.VolumeInitMarker;
import io.acko.domain.state.storage.VolumeInitState;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a pod with volumes that may have to be emptied is told, and when. */
class VolumeInitPolicyTest {
  private static final ObjectRef SET = new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0");
  private static final ObjectRef CLAIM = ObjectNames.claim("data", "demo-0-2");
  private static final ObjectRef POD = new ObjectRef(ObjectKind.POD, "demo-0-2");
  private static final Uid UID = new Uid("uid-demo-0-2");

  @Test
  void aClusterThatNeverEmptiesVolumesHasNothingOfIt() {
    TestCluster world = TestCluster.calm(spec("none", "none")).claimed();
    assertThat(steps(world)).isEmpty();
    JsonObject template = template(world);
    assertThat(template.map("spec").list("initContainers").items()).hasSize(1);
    assertThat(template.toString()).doesNotContain("aerospike-order", ObjectNames.CLAIM_MARK);
    assertThat(world.view().object(CLAIM).orElseThrow().body().toString())
        .doesNotContain(ObjectNames.VOLUME_STATE);
  }

  @Test
  void aNewClaimIsWrittenDownForItsPodBeforeThePodIsToldAnything() {
    TestCluster world = world("deleteFiles", "none");
    bearing(world, new VolumeInitState.Pending(VolumeInitState.Task.INIT, mark(world)));
    world.pod("demo-0-2").server(ServerContainerState.ABSENT).waiting(mark(world), "", false);

    assertThat(steps(world))
        .containsExactly(
            state(
                world,
                new VolumeInitState.InProgress(VolumeInitState.Task.INIT, mark(world), UID)));
  }

  @Test
  void thePodIsToldToEmptyItsVolumeThenToStartAndNothingAfterThat() {
    TestCluster world = world("deleteFiles", "none");
    String mark = mark(world);
    VolumeInitState underWay = new VolumeInitState.InProgress(VolumeInitState.Task.INIT, mark, UID);
    VolumeInitState used = new VolumeInitState.InUse(UID);

    bearing(world, underWay);
    world.pod("demo-0-2").waiting(mark, "", false);
    assertThat(steps(world)).containsExactly(order("prepare 1 data=deleteFiles"));

    world.pod("demo-0-2").waiting(mark, "prepare 1 data=deleteFiles", false);
    assertThat(steps(world)).as("it is at work").isEmpty();

    world.pod("demo-0-2").waiting(mark, "prepare 1 data=deleteFiles", true);
    assertThat(steps(world)).as("written down first").containsExactly(state(world, used));

    bearing(world, used);
    assertThat(steps(world)).containsExactly(order("start"));

    world.pod("demo-0-2").waiting(mark, "start", true);
    assertThat(steps(world)).isEmpty();
  }

  /** The peer does it at every start. */
  @Test
  @Tag("B029")
  @Tag("F060")
  void aPodThatIsMadeAnewGetsItsVolumeAsItIs() {
    TestCluster world = world("deleteFiles", "deleteFiles");
    bearing(world, new VolumeInitState.InUse(new Uid("an earlier one")));
    world.pod("demo-0-2").waiting(mark(world), "", false);

    assertThat(steps(world)).containsExactly(state(world, new VolumeInitState.InUse(UID)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "garbage", "new", "new a b c", "initialising", "wiping x", "NEW x"})
  void aClaimThatSaysNothingThatCanBeUnderstoodIsNotEmptied(String text) {
    TestCluster world = world("deleteFiles", "deleteFiles");
    bearing(world, text);
    world.pod("demo-0-2").waiting(mark(world), "", false);

    assertThat(steps(world)).containsExactly(state(world, new VolumeInitState.InUse(UID)));
  }

  @Test
  void aClaimOfAnotherStatefulSetsMarkIsNotEmptied() {
    TestCluster world = world("deleteFiles", "none");
    bearing(world, new VolumeInitState.Pending(VolumeInitState.Task.INIT, "another"));
    world.pod("demo-0-2").waiting(mark(world), "", false);

    assertThat(steps(world)).containsExactly(state(world, new VolumeInitState.InUse(UID)));
  }

  /** As after a takeover from the peer, or where the wish came later. */
  @Test
  void aStatefulSetThatWasMadeWithoutAMarkStaysWithoutOneAndRollsNothing() {
    TestCluster world = TestCluster.calm(spec("none", "none")).claimed();
    JsonObject before = template(world);
    world.wanting(spec("deleteFiles", "deleteFiles"));

    assertThat(template(world)).isEqualTo(before);
    assertThat(world.copy().pass().plan().steps()).isEmpty();
  }

  @Test
  void aStatefulSetThatWasMadeWithAMarkKeepsItWhenNothingIsToBeEmptiedAnyMore() {
    TestCluster world = world("deleteFiles", "none");
    bearing(world, new VolumeInitState.Pending(VolumeInitState.Task.INIT, mark(world)));
    JsonObject before = template(world);
    world.wanting(spec("none", "none"));

    assertThat(template(world)).isEqualTo(before);
    world.pod("demo-0-2").waiting(mark(world), "", false);
    assertThat(steps(world)).containsExactly(state(world, new VolumeInitState.InUse(UID)));
  }

  @Test
  void aServerThatStartedWithoutAWordIsWrittenDownAtOnce() {
    TestCluster world = world("deleteFiles", "none");

    assertThat(steps(world)).contains(state(world, new VolumeInitState.InUse(UID)));
  }

  @Test
  void anotherWayToEmptyItIsToldAsLongAsItIsNotDone() {
    TestCluster world = TestCluster.calm(block("dd")).claimed();
    bearing(world, new VolumeInitState.InProgress(VolumeInitState.Task.INIT, mark(world), UID));
    world.pod("demo-0-2").waiting(mark(world), "prepare 1 data=blkdiscard", false);

    assertThat(steps(world)).containsExactly(order("prepare 1 data=dd"));
  }

  @Test
  void aPodIsToldNothingWhileOneOfItsClaimsIsMissing() {
    TestCluster world = world("deleteFiles", "none");
    bearing(world, new VolumeInitState.InUse(UID));
    world.withoutObject(CLAIM);
    world.pod("demo-0-2").waiting(mark(world), "", false);

    assertThat(steps(world)).isEmpty();
  }

  /** Kubernetes makes pods anew whatever the operator does, and they must come up. */
  @Test
  void podsAreToldAlsoWhileTheClusterIsPaused() {
    TestCluster world = world("deleteFiles", "none");
    bearing(world, new VolumeInitState.InUse(UID));
    world.pod("demo-0-2").waiting(mark(world), "", false);
    world.wantingOnly(ClusterSpec.read(world.spec().document().with("paused", JsonValue.of(true))));

    assertThat(world.pass().plan().steps()).containsExactly(order("start"));
  }

  @Test
  void podsAreToldAlsoWhileTheBreakerIsOpen() {
    TestCluster world = world("deleteFiles", "none");
    bearing(world, new VolumeInitState.InUse(UID));
    world.pod("demo-0-2").waiting(mark(world), "", false);
    world.wantingOnly(
        ClusterSpec.read(world.spec().document().with("image", JsonValue.of("not an image"))));
    assertThat(world.pass().course()).isInstanceOf(ReconcileMode.Invalid.class);

    ReconcileDecision open = world.pass();

    assertThat(open.course()).isInstanceOf(ReconcileMode.BreakerBlocked.class);
    assertThat(open.plan().steps()).containsExactly(order("start"));
  }

  @Test
  @Tag("F061")
  void theContainersSeeTheMarkedVolumesAndMayDoWhatTheServerMay() {
    JsonObject secured =
        JsonObject.EMPTY.with(
            "aerospikeContainer",
            JsonObject.EMPTY.with(
                "securityContext", JsonObject.build().put("runAsUser", 1000).build()));
    for (ClusterSpec wish : List.of(spec("deleteFiles", "none"), block("dd"))) {
      TestCluster world =
          TestCluster.calm(ClusterSpec.read(wish.document().with("podSpec", secured)));
      List<JsonObject> containers = template(world).map("spec").list("initContainers").maps();
      assertThat(containers)
          .extracting(one -> one.text("name").orElse(""))
          .containsExactly("aerospike-init", "aerospike-volumes", "aerospike-wait-volumes");
      JsonObject preparing = containers.get(1);
      assertThat(preparing.text("securityContext", "runAsUser")).contains("1000");
      assertThat(preparing.toString()).contains("/volumes/data");
      assertThat(preparing.list("volumeDevices").items())
          .hasSize(wish.storage().claims().getFirst().isBlock() ? 1 : 0);
      assertThat(world.view().object(new ObjectRef(ObjectKind.CONFIG_MAP, "demo-0-config")))
          .hasValueSatisfying(
              map -> assertThat(map.body().map("data").text("aerospike-volumes.sh")).isPresent());
    }
  }

  private static TestCluster world(String init, String wipe) {
    return TestCluster.calm(spec(init, wipe)).claimed();
  }

  private static ClusterSpec spec(String init, String wipe) {
    JsonObject policy = JsonObject.build().put("initMethod", init).put("wipeMethod", wipe).build();
    return ClusterSpec.read(
        TestCluster.spec(3)
            .document()
            .with(
                "storage",
                StoredClaims.storage("1Gi", false).with("filesystemVolumePolicy", policy)));
  }

  private static ClusterSpec block(String init) {
    return ClusterSpec.read(
        TestCluster.spec(3).document().with("storage", StoredClaims.device("1Gi", init)));
  }

  private static String mark(TestCluster world) {
    return VolumeInitMarker.on(world.view().object(SET).orElseThrow()).orElseThrow().text();
  }

  private static JsonObject template(TestCluster world) {
    return world.view().object(SET).orElseThrow().body().map("spec").map("template");
  }

  private static void bearing(TestCluster world, VolumeInitState state) {
    bearing(world, state.text());
  }

  /** All pods but the last have what they are to have. */
  private static void bearing(TestCluster world, String state) {
    for (String pod : List.of("demo-0-0", "demo-0-1")) {
      put(world, ObjectNames.claim("data", pod), "used uid-" + pod);
    }
    put(world, CLAIM, state);
  }

  private static void put(TestCluster world, ObjectRef claim, String state) {
    ObservedObject seen = world.view().object(claim).orElseThrow();
    world.withObject(StoredClaims.annotated(seen, ObjectNames.VOLUME_STATE, state));
  }

  private static Step state(TestCluster world, VolumeInitState state) {
    ObservedObject claim = world.view().object(CLAIM).orElseThrow();
    return new Step.Annotate(
        CLAIM,
        ObjectNames.VOLUME_STATE,
        state.text(),
        new WritePrecondition(claim.uid(), claim.version()));
  }

  private static Step order(String text) {
    return new Step.Annotate(
        POD,
        ObjectNames.VOLUME_ORDER,
        text,
        new WritePrecondition(UID, Clusters.pod("demo-0-2", true, Clusters.spec(1)).version()));
  }

  private static List<Step> steps(TestCluster world) {
    return new VolumeInitPolicy().examine(world.situation()) instanceof PolicyResult.Apply act
        ? act.steps()
        : List.of();
  }
}
