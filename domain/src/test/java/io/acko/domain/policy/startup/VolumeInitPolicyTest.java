package io.acko.domain.policy.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.storage.InitializedPods;
import io.acko.domain.state.storage.VolumeInitMarker;
import io.acko.domain.state.storage.VolumeInitState;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VolumeInitPolicyTest {
  private static final ObjectRef SET = new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0");
  private static final ObjectRef CLAIM = ObjectNames.pvc("data", "demo-0-2");
  private static final ObjectRef POD = new ObjectRef(ObjectKind.POD, "demo-0-2");
  private static final Uid UID = new Uid("uid-demo-0-2");

  @Test
  void addsNothingWithoutInitOrWipeMethod() {
    TestCluster cluster = TestCluster.stable(spec("none", "none")).withPvcs();
    assertThat(steps(cluster)).isEmpty();
    JsonObject template = template(cluster);
    assertThat(template.map("spec").list("initContainers").maps())
        .extracting(one -> one.text("name").orElse(""))
        .containsExactly(ObjectNames.AGENT_CONTAINER, "aerospike-init", "aerospike-directories");
    assertThat(template.toString()).doesNotContain("aerospike-order", ObjectNames.VOLUME_INIT_ID);
    assertThat(cluster.observed().object(CLAIM).orElseThrow().body().toString())
        .doesNotContain(ObjectNames.VOLUME_STATE);
  }

  @Test
  void assignsNewPvcBeforeSendingCommand() {
    TestCluster cluster = world("deleteFiles", "none");
    withMetadata(cluster, new VolumeInitState.Pending(VolumeInitState.Task.INIT, mark(cluster)));
    cluster.pod("demo-0-2").server(ServerContainerState.ABSENT).waiting(mark(cluster), "", false);

    assertThat(steps(cluster))
        .containsExactly(
            state(
                cluster,
                new VolumeInitState.InProgress(VolumeInitState.Task.INIT, mark(cluster), UID)));
  }

  @Test
  void sendsPrepareThenStart() {
    TestCluster cluster = world("deleteFiles", "none");
    String mark = mark(cluster);
    VolumeInitState underWay = new VolumeInitState.InProgress(VolumeInitState.Task.INIT, mark, UID);
    VolumeInitState used = new VolumeInitState.InUse(UID);

    withMetadata(cluster, underWay);
    cluster.pod("demo-0-2").waiting(mark, "", false);
    assertThat(steps(cluster)).containsExactly(order("prepare 1 data=deleteFiles"));

    cluster.pod("demo-0-2").waiting(mark, "prepare 1 data=deleteFiles", false);
    assertThat(steps(cluster)).as("erasing is in progress").isEmpty();

    cluster.pod("demo-0-2").waiting(mark, "prepare 1 data=deleteFiles", true);
    assertThat(steps(cluster)).as("recorded first").containsExactly(state(cluster, used));

    withMetadata(cluster, used);
    assertThat(steps(cluster)).containsExactly(order("start"));

    cluster.pod("demo-0-2").waiting(mark, "start", true);
    assertThat(steps(cluster)).isEmpty();
  }

  /** ACKO erases volumes at every start. */
  @Test
  @Tag("B029")
  @Tag("F060")
  void recreatedPodKeepsData() {
    TestCluster cluster = world("deleteFiles", "deleteFiles");
    withMetadata(cluster, new VolumeInitState.InUse(new Uid("an earlier one")));
    cluster.pod("demo-0-2").waiting(mark(cluster), "", false);

    assertThat(steps(cluster)).containsExactly(state(cluster, new VolumeInitState.InUse(UID)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "garbage", "new", "new a b c", "initialising", "wiping x", "NEW x"})
  void doesNotErasePvcWithUnreadableState(String text) {
    TestCluster cluster = world("deleteFiles", "deleteFiles");
    withMetadata(cluster, text);
    cluster.pod("demo-0-2").waiting(mark(cluster), "", false);

    assertThat(steps(cluster)).containsExactly(state(cluster, new VolumeInitState.InUse(UID)));
  }

  @Test
  void doesNotErasePvcWithDifferentMarker() {
    TestCluster cluster = world("deleteFiles", "none");
    withMetadata(cluster, new VolumeInitState.Pending(VolumeInitState.Task.INIT, "another"));
    cluster.pod("demo-0-2").waiting(mark(cluster), "", false);

    assertThat(steps(cluster)).containsExactly(state(cluster, new VolumeInitState.InUse(UID)));
  }

  /** As after a takeover from ACKO, or when the method was added later. */
  @Test
  void unmarkedStatefulSetStaysUnmarked() {
    TestCluster cluster = TestCluster.stable(spec("none", "none")).withPvcs();
    JsonObject before = template(cluster);
    cluster.withSpec(spec("deleteFiles", "deleteFiles"));

    assertThat(template(cluster)).isEqualTo(before);
    assertThat(cluster.copy().reconcile().plan().steps()).isEmpty();
  }

  @Test
  void markedStatefulSetKeepsMarker() {
    TestCluster cluster = world("deleteFiles", "none");
    withMetadata(cluster, new VolumeInitState.Pending(VolumeInitState.Task.INIT, mark(cluster)));
    JsonObject before = template(cluster);
    cluster.withSpec(spec("none", "none"));

    assertThat(template(cluster)).isEqualTo(before);
    cluster.pod("demo-0-2").waiting(mark(cluster), "", false);
    assertThat(steps(cluster)).containsExactly(state(cluster, new VolumeInitState.InUse(UID)));
  }

  @Test
  void marksPvcInUseIfPodStartedWithoutCommand() {
    TestCluster cluster = world("deleteFiles", "none");

    assertThat(steps(cluster)).contains(state(cluster, new VolumeInitState.InUse(UID)));
  }

  @Test
  void updatesMethodUntilErased() {
    TestCluster cluster = TestCluster.stable(block("dd")).withPvcs();
    withMetadata(
        cluster, new VolumeInitState.InProgress(VolumeInitState.Task.INIT, mark(cluster), UID));
    cluster.pod("demo-0-2").waiting(mark(cluster), "prepare 1 data=blkdiscard", false);

    assertThat(steps(cluster)).containsExactly(order("prepare 1 data=dd"));
  }

  @Test
  void waitsForAllPvcs() {
    TestCluster cluster = world("deleteFiles", "none");
    withMetadata(cluster, new VolumeInitState.InUse(UID));
    cluster.withoutObject(CLAIM);
    cluster.pod("demo-0-2").waiting(mark(cluster), "", false);

    assertThat(steps(cluster)).isEmpty();
  }

  /** Kubernetes recreates pods during a pause too, and they must start. */
  @Test
  void runsWhilePaused() {
    TestCluster cluster = world("deleteFiles", "none");
    withMetadata(cluster, new VolumeInitState.InUse(UID));
    cluster.pod("demo-0-2").waiting(mark(cluster), "", false);
    cluster.withUnappliedSpec(
        ClusterSpec.read(cluster.spec().document().with("paused", JsonValue.of(true))));

    assertThat(cluster.reconcile().plan().steps()).containsExactly(order("start"));
  }

  @Test
  void runsWhileCircuitBreakerIsOpen() {
    TestCluster cluster = world("deleteFiles", "none");
    withMetadata(cluster, new VolumeInitState.InUse(UID));
    cluster.pod("demo-0-2").waiting(mark(cluster), "", false);
    cluster.withUnappliedSpec(
        ClusterSpec.read(cluster.spec().document().with("image", JsonValue.of("not an image"))));
    assertThat(cluster.reconcile().mode()).isInstanceOf(ReconcileMode.Invalid.class);

    ReconcileDecision open = cluster.reconcile();

    assertThat(open.mode()).isInstanceOf(ReconcileMode.BreakerBlocked.class);
    assertThat(open.plan().steps()).containsExactly(order("start"));
  }

  @Test
  @Tag("F061")
  void initContainersGetMarkedVolumesAndSecurityContext() {
    JsonObject secured =
        JsonObject.EMPTY.with(
            "aerospikeContainer",
            JsonObject.EMPTY.with(
                "securityContext", JsonObject.build().put("runAsUser", 1000).build()));
    for (ClusterSpec desired : List.of(spec("deleteFiles", "none"), block("dd"))) {
      TestCluster cluster =
          TestCluster.stable(ClusterSpec.read(desired.document().with("podSpec", secured)));
      List<JsonObject> containers = template(cluster).map("spec").list("initContainers").maps();
      assertThat(containers)
          .extracting(one -> one.text("name").orElse(""))
          .startsWith(
              ObjectNames.AGENT_CONTAINER,
              "aerospike-init",
              "aerospike-volumes",
              "aerospike-wait-volumes");
      JsonObject preparing = containers.get(2);
      assertThat(preparing.text("securityContext", "runAsUser")).contains("1000");
      assertThat(preparing.toString()).contains("/volumes/data");
      assertThat(preparing.list("volumeDevices").items())
          .hasSize(desired.storage().pvcVolumes().getFirst().isBlock() ? 1 : 0);
      assertThat(preparing.list("command").texts()).endsWith("prepare-volumes");
    }
  }

  @Test
  void marksPvcInUseIfPodStartedWithoutOperator() {
    TestCluster cluster = world("deleteFiles", "none");
    withMetadata(cluster, new VolumeInitState.Pending(VolumeInitState.Task.INIT, mark(cluster)));
    cluster.pod("demo-0-2").waiting(mark(cluster), "", true);

    assertThat(steps(cluster)).containsExactly(state(cluster, new VolumeInitState.InUse(UID)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          INIT | demo-0-2 | 1  | deleteFiles
          INIT | demo-0-2 | 20 | deleteFiles,unlessUsed
          INIT | demo-0-1 | 20 | deleteFiles
          WIPE | demo-0-2 | 20 | deleteFiles
          """)
  void keepsUsedVolumeIfAnEarlierPodMayHaveStarted(
      VolumeInitState.Task task, String listed, int pvcAge, String method) {
    TestCluster cluster = world("deleteFiles", "deleteFiles");
    list(cluster, listed);
    withMetadata(cluster, new VolumeInitState.InProgress(task, mark(cluster), UID));
    ObservedObject pvc = cluster.observed().object(CLAIM).orElseThrow();
    JsonValue created = JsonValue.of(Clusters.NOON.minusSeconds(pvcAge).toString());
    JsonObject metadata = pvc.body().map("metadata").with("creationTimestamp", created);
    cluster.withObject(PvcFixtures.withBody(pvc, pvc.body().with("metadata", metadata)));
    cluster.pod("demo-0-2").waiting(mark(cluster), "", false);

    assertThat(steps(cluster)).containsExactly(order("prepare 1 data=" + method));
  }

  @ParameterizedTest
  @CsvSource({
    "used x,'',true",
    "new x,'',false",
    "'','',false",
    "new x,demo-0-2,true",
    "initialising x y,demo-0-2,true",
    "discarded x,demo-0-2,false",
    "wiping x y,demo-0-2,false"
  })
  void listsPodFromFirstUseUntilItsDataIsDiscarded(String state, String before, boolean listed) {
    TestCluster cluster = world("deleteFiles", "deleteFiles");
    list(cluster, before);
    withMetadata(cluster, state);
    VolumeInitMarker mark =
        VolumeInitMarker.on(cluster.observed().object(SET).orElseThrow()).orElseThrow();

    assertThat(InitializedPods.desired(cluster.observed(), 0, List.of("demo-0-2"), mark))
        .hasSize(listed ? 1 : 0);
  }

  private static void list(TestCluster cluster, String pod) {
    ObservedObject map =
        cluster
            .observed()
            .object(new ObjectRef(ObjectKind.CONFIG_MAP, "demo-0-config"))
            .orElseThrow();
    JsonObject data = map.body().map("data").with(StartupFiles.INITIALIZED_PODS, JsonValue.of(pod));
    cluster.withObject(PvcFixtures.withBody(map, map.body().with("data", data)));
  }

  private static TestCluster world(String init, String wipe) {
    return TestCluster.stable(spec(init, wipe)).withPvcs();
  }

  private static ClusterSpec spec(String init, String wipe) {
    JsonObject policy = JsonObject.build().put("initMethod", init).put("wipeMethod", wipe).build();
    return ClusterSpec.read(
        TestCluster.spec(3)
            .document()
            .with(
                "storage",
                PvcFixtures.storage("1Gi", false).with("filesystemVolumePolicy", policy)));
  }

  private static ClusterSpec block(String init) {
    return ClusterSpec.read(
        TestCluster.spec(3).document().with("storage", PvcFixtures.device("1Gi", init)));
  }

  private static String mark(TestCluster cluster) {
    return VolumeInitMarker.on(cluster.observed().object(SET).orElseThrow()).orElseThrow().text();
  }

  private static JsonObject template(TestCluster cluster) {
    return cluster.observed().object(SET).orElseThrow().body().map("spec").map("template");
  }

  private static void withMetadata(TestCluster cluster, VolumeInitState state) {
    withMetadata(cluster, state.text());
  }

  /** Sets the state of the last PVC and marks the others as in use. */
  private static void withMetadata(TestCluster cluster, String state) {
    for (String pod : List.of("demo-0-0", "demo-0-1")) {
      put(cluster, ObjectNames.pvc("data", pod), "used uid-" + pod);
    }
    put(cluster, CLAIM, state);
  }

  private static void put(TestCluster cluster, ObjectRef pvc, String state) {
    ObservedObject seen = cluster.observed().object(pvc).orElseThrow();
    cluster.withObject(PvcFixtures.annotated(seen, ObjectNames.VOLUME_STATE, state));
  }

  private static WriteStep state(TestCluster cluster, VolumeInitState state) {
    ObservedObject pvc = cluster.observed().object(CLAIM).orElseThrow();
    return new WriteStep.Annotate(
        CLAIM,
        ObjectNames.VOLUME_STATE,
        state.text(),
        new WritePrecondition(pvc.uid(), pvc.version()));
  }

  private static WriteStep order(String text) {
    return new WriteStep.Annotate(
        POD,
        ObjectNames.VOLUME_INIT_COMMAND,
        text,
        new WritePrecondition(UID, Clusters.pod("demo-0-2", true, Clusters.spec(1)).version()));
  }

  private static List<WriteStep> steps(TestCluster cluster) {
    return new VolumeInitPolicy().evaluate(cluster.context()) instanceof PolicyResult.Apply act
        ? act.steps()
        : List.of();
  }
}
