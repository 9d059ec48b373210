package io.acko.domain.policy.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.DataLossOverride;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcilePlan;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.PendingDisruption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a change reaches pods, pass by pass. */
class RollingRestartPolicyTest {
  private static final Duration SOON = Duration.ofSeconds(6);

  /** A cluster at rest whose user has just changed the configuration, as the status tells. */
  private static TestCluster changed(int size) {
    TestCluster world = TestCluster.calm(size);
    return world.wanting(TestCluster.changed(world.spec()));
  }

  /** The pods that a plan takes away. */
  private static List<String> taken(ReconcilePlan plan) {
    return plan.steps().stream().filter(Step::disrupts).map(step -> step.target().name()).toList();
  }

  /** Passes until pods are taken, or the longest time has gone by. */
  private static List<String> takenWithin(TestCluster world, Duration longest) {
    Duration step = longest.dividedBy(40).plusSeconds(1);
    Duration gone = Duration.ZERO;
    while (gone.compareTo(longest) < 0) {
      List<String> taken = taken(world.pass().plan());
      if (!taken.isEmpty()) {
        return taken;
      }
      world.later(step);
      gone = gone.plus(step);
    }
    return List.of();
  }

  private static Status truth(TestCluster world, ConditionType type) {
    return world.status().condition(type).map(Condition::truth).orElse(Status.UNKNOWN);
  }

  @Test
  void aClusterAsWantedIsLeftAlone() {
    TestCluster world = TestCluster.calm(3);
    assertThat(new RollingRestartPolicy().examine(world.situation()))
        .isInstanceOf(PolicyResult.InSync.class);
    assertThat(takenWithin(world, Duration.ofMinutes(5))).isEmpty();
  }

  @Test
  void aDisruptionIsWrittenDownBeforeItIsBegunAndBegunOnlyAtASecondLook() {
    TestCluster world = changed(3);
    ReconcileDecision first = world.pass();
    assertThat(first.plan().steps()).isEmpty();
    PendingDisruption announced = world.ledger().disruption().current().orElseThrow();
    assertThat(announced.pods()).containsOnlyKeys("demo-0-2");
    assertThat(announced.clusterKey()).isEqualTo(TestCluster.KEY);

    world.later(Duration.ofSeconds(4));
    assertThat(taken(world.pass().plan())).as("too soon").isEmpty();
    assertThat(world.ledger().disruption().current()).contains(announced);

    world.later(Duration.ofSeconds(2));
    assertThat(taken(world.pass().plan())).containsExactly("demo-0-2");
    assertThat(world.ledger().disruption().current()).contains(announced);
  }

  @Test
  void theClockBeginsAgainWhenTheClusterChangesBetweenTheLooks() {
    TestCluster world = changed(3);
    world.pass();
    world.later(Duration.ofSeconds(1)).pass();
    world.joined("5EEE").later(SOON);
    assertThat(taken(world.pass().plan())).isEmpty();
    assertThat(world.ledger().disruption().current().orElseThrow().clusterKey()).isEqualTo("5EEE");
    world.later(SOON);
    assertThat(taken(world.pass().plan())).containsExactly("demo-0-2");
  }

  @Test
  void anAnnouncementThatNobodyWantsAnyMoreIsTakenBack() {
    TestCluster world = changed(3);
    ClusterSpec before = Clusters.spec(3);
    world.pass();
    assertThat(world.ledger().disruption().current()).isPresent();
    world.wanting(before);
    assertThat(takenWithin(world, Duration.ofSeconds(2))).isEmpty();
    assertThat(world.ledger().disruption().current()).isEmpty();
    assertThat(takenWithin(world, Duration.ofMinutes(1))).isEmpty();
  }

  @Test
  void oneNodeAfterTheOtherEachUnderANewKeyUntilAllAreAsWanted() {
    TestCluster world = changed(3);
    List<String> order = new ArrayList<>();
    for (String key : List.of("A1", "A2", "A3")) {
      List<String> taken = takenWithin(world, Duration.ofMinutes(1));
      assertThat(taken).hasSize(1);
      order.addAll(taken);
      assertThat(comesBack(world, taken.getFirst(), key)).as("others meanwhile").isEmpty();
    }
    assertThat(order).containsExactly("demo-0-2", "demo-0-1", "demo-0-0");
    world.later(SOON).pass();
    assertThat(world.ledger().disruption().current()).isEmpty();
    assertThat(world.ledger().disruption().lostNodes()).isEmpty();
    assertThat(world.status().phase()).contains(ClusterPhase.COMPLETED);
    assertThat(world.status().pods().get("demo-0-0").lastRestart()).isPresent();
  }

  /** Plays a pod's way out and back, and tells whom the operator takes meanwhile. */
  private static List<String> comesBack(TestCluster world, String pod, String key) {
    List<String> others = new ArrayList<>();
    world.pod(pod).terminating();
    others.addAll(takenWithin(world, Duration.ofSeconds(20)));
    world.without(pod);
    others.addAll(takenWithin(world, Duration.ofSeconds(20)));
    world.born(pod, 0, "0").server(ServerContainerState.ABSENT);
    others.addAll(takenWithin(world, Duration.ofSeconds(20)));
    // Ready, while the others have not noticed: the old answer proves nothing.
    world.pod(pod).server(ServerContainerState.READY);
    world.pod(pod).answers().set("statistics/cluster_key", TestCluster.KEY);
    others.addAll(takenWithin(world, Duration.ofSeconds(20)));
    world.joined(key);
    world.pod("demo-0-0").answers().set("statistics/migrate_partitions_remaining", "90");
    others.addAll(takenWithin(world, Duration.ofSeconds(20)));
    world.joined(key);
    return others;
  }

  private static ClusterSpec watched(ClusterSpec spec) {
    JsonObject lifecycle = JsonObject.build().put("canary", true).build();
    return ClusterSpec.read(spec.document().with("lifecycle", lifecycle));
  }

  /** With one pod as it is wanted and two that wait, or so it should be. */
  private static TestCluster withCanary() {
    TestCluster world = TestCluster.calm(watched(TestCluster.spec(3)));
    world.later(SOON).pass();
    assertThat(world.status().phase()).contains(ClusterPhase.COMPLETED);
    world.wanting(TestCluster.changed(world.spec()));
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-0-2");
    assertThat(comesBack(world, "demo-0-2", "A1")).isEmpty();
    return world;
  }

  /** What the status tells people to say. */
  private static String word(TestCluster world) {
    String message =
        world.status().condition(ConditionType.DISRUPTION_HELD).orElseThrow().message();
    return message.substring(message.lastIndexOf('=') + 1);
  }

  @Test
  void aWatchedRollStopsAfterItsFirstPodUntilItIsReleased() {
    TestCluster world = withCanary();
    assertThat(takenWithin(world, Duration.ofDays(2))).isEmpty();
    Condition held = world.status().condition(ConditionType.DISRUPTION_HELD).orElseThrow();
    assertThat(held.truth()).isEqualTo(Status.TRUE);
    assertThat(held.reason()).isEqualTo("AwaitingCanaryApproval");
    assertThat(held.message())
        .contains("demo-0-2 runs what is wanted")
        .contains("acko.io/approve-canary=");

    world.annotate("acko.io/approve-canary", "0123456789abcdef");
    assertThat(takenWithin(world, Duration.ofHours(1))).as("a word for another roll").isEmpty();
    world.annotate("acko.io/approve-canary", word(world));
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-0-1");
    assertThat(comesBack(world, "demo-0-1", "A2")).isEmpty();
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-0-0");
  }

  @Test
  void aWatchedRollThatIsTakenBackIsHeldByNobody() {
    TestCluster world = withCanary();
    assertThat(takenWithin(world, Duration.ofHours(1))).isEmpty();
    world.wanting(watched(TestCluster.spec(3)));
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-0-2");
    assertThat(comesBack(world, "demo-0-2", "A3")).isEmpty();
    world.later(SOON).pass();
    assertThat(world.status().phase()).contains(ClusterPhase.COMPLETED);
  }

  @Test
  void theNextChangeIsWatchedAgainAndTheWordForTheLastIsNoneForIt() {
    TestCluster world = withCanary();
    takenWithin(world, Duration.ofMinutes(10));
    world.annotate("acko.io/approve-canary", word(world));
    for (String pod : List.of("demo-0-1", "demo-0-0")) {
      assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly(pod);
      assertThat(comesBack(world, pod, "B" + pod.charAt(7))).isEmpty();
    }
    world.later(SOON).pass();
    assertThat(world.status().phase()).contains(ClusterPhase.COMPLETED);

    world.wanting(
        ClusterSpec.read(
            world.spec().document().with("image", JsonValue.of("aerospike:ce-8.1.2.0"))));
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-0-2");
    assertThat(comesBack(world, "demo-0-2", "C2")).isEmpty();
    assertThat(takenWithin(world, Duration.ofHours(1))).isEmpty();
  }

  @Test
  void aBadChangeStopsAfterItsFirstPodAndSaysWhy() {
    TestCluster world = changed(3);
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-0-2");
    world.born("demo-0-2", 0, "0").down("CrashLoopBackOff: back-off 10s, exit code 1");
    assertThat(takenWithin(world, Duration.ofMinutes(10))).isEmpty();
    assertThat(truth(world, ConditionType.DISRUPTION_HELD)).isEqualTo(Status.TRUE);
    assertThat(world.status().condition(ConditionType.DISRUPTION_HELD).orElseThrow())
        .satisfies(
            held -> {
              assertThat(held.reason()).isEqualTo("RestartFailed");
              assertThat(held.message()).contains("demo-0-2", "CrashLoopBackOff");
            });
    assertThat(world.status().phase()).contains(ClusterPhase.ROLLING_RESTART);
    assertThat(world.status().phaseReason()).contains("CrashLoopBackOff");
  }

  @Test
  void revertingABadChangeHealsWithoutHelp() {
    TestCluster world = changed(3);
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-0-2");
    world.born("demo-0-2", 0, "0").down("CrashLoopBackOff");
    world.joined("5EEE");
    assertThat(takenWithin(world, Duration.ofMinutes(2))).isEmpty();

    world.wanting(Clusters.spec(3));
    Step removed = firstStep(world);
    assertThat(removed.target().name()).isEqualTo("demo-0-2");
    world.born("demo-0-2", 0, "0");
    world.joined("A1");
    assertThat(takenWithin(world, Duration.ofMinutes(2))).as("the others never left").isEmpty();
    assertThat(world.status().phase()).contains(ClusterPhase.COMPLETED);
  }

  /** A change that makes the first pod a cluster of its own, which Kubernetes calls ready. */
  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void revertingAChangeThatLedOnePodAstrayHealsWithoutHelp(int size) {
    TestCluster world = changed(size);
    String last = "demo-0-" + (size - 1);
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly(last);
    astray(world, last);
    assertThat(takenWithin(world, Duration.ofHours(1))).as("the others stay").isEmpty();

    world.wanting(Clusters.spec(size));
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly(last);
    world.born(last, 0, "0");
    world.joined("A1");
    assertThat(takenWithin(world, Duration.ofMinutes(5))).isEmpty();
    assertThat(world.status().phase()).contains(ClusterPhase.COMPLETED);
  }

  @Test
  void oneThatWasWrittenToWhileAstrayIsTakenOnlyByConsent() {
    TestCluster world = changed(3);
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-0-2");
    astray(world, "demo-0-2");
    world.pod("demo-0-2").answers().set("namespace/test/master_objects", "13");

    world.wanting(Clusters.spec(3));

    assertThat(takenWithin(world, Duration.ofMinutes(5))).isEmpty();
    assertThat(world.status().phaseReason()).contains("demo-0-2 is in a cluster of its own");
    world.annotate(DataLossOverride.ANNOTATION, "test");
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-0-2");
  }

  private static void astray(TestCluster world, String pod) {
    world.born(pod, 0, "0").server(ServerContainerState.RUNNING);
    world.joined("5EEE");
    world.pod(pod).server(ServerContainerState.READY);
    for (String name : world.podNames()) {
      world.pod(name).answers().set("cluster-stable", "ERROR:7:cluster not specified size");
    }
    world
        .pod(pod)
        .answers()
        .set("namespace/test/master_objects", "0")
        .set("statistics/cluster_key", "A10E")
        .set("statistics/cluster_size", "1");
  }

  /** Unequal factors freeze a cluster for ever, so no pod is started with another one. */
  @Test
  void aChangedReplicationFactorWaitsUntilRunningServersHaveIt() {
    TestCluster world = TestCluster.calm(3);
    world.wanting(TestCluster.withCopies(world.spec(), 3));
    assertThat(takenWithin(world, Duration.ofMinutes(10))).isEmpty();
    assertThat(world.status().phaseReason()).contains("replication factor 3");
    threeCopies(world);
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-0-2");
  }

  private static Step firstStep(TestCluster world) {
    for (int i = 0; i < 20; i++) {
      List<Step> steps =
          world.pass().plan().steps().stream().filter(one -> !(one instanceof Step.Apply)).toList();
      if (!steps.isEmpty()) {
        return steps.getFirst();
      }
      world.later(Duration.ofSeconds(1));
    }
    throw new AssertionError("no step: " + world.status().phaseReason());
  }

  @Test
  void aPodThatIsSurelyDownIsRemovedAndOneThatMayRunIsEvicted() {
    TestCluster down = TestCluster.calm(3);
    down.pod("demo-0-1").down("CrashLoopBackOff");
    down.joined("5EEE").wanting(TestCluster.changed(down.spec()));
    assertThat(firstStep(down)).isInstanceOf(Step.Delete.class);

    TestCluster running = TestCluster.calm(3);
    running.pod("demo-0-1").server(ServerContainerState.RUNNING);
    running.joined("5EEE").wanting(TestCluster.changed(running.spec()));
    assertThat(firstStep(running)).isInstanceOf(Step.RestartPod.class);
  }

  /** A budget of one would never let the only pod go that does not serve. */
  @Test
  void theOnlyPodIsRemovedOnceItsUserHasConsented() {
    TestCluster world = TestCluster.calm(1);
    world.pod("demo-0-0").server(ServerContainerState.RUNNING);
    world.wanting(TestCluster.changed(world.spec()));
    assertThat(takenWithin(world, Duration.ofMinutes(10))).isEmpty();
    world.annotate("acko.io/allow-data-loss", "test");
    assertThat(firstStep(world)).isInstanceOf(Step.Delete.class);
  }

  @Test
  void brokenPodsComeBeforeHealthyOnes() {
    TestCluster world = TestCluster.calm(3);
    world.pod("demo-0-0").server(ServerContainerState.RUNNING);
    world.joined("5EEE").wanting(TestCluster.changed(world.spec()));
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-0-0");
  }

  @Test
  void everythingDownIsMadeAnewOneByOneWithoutWaitingForAHealthItCannotHave() {
    TestCluster world = TestCluster.calm(3);
    world.podNames().forEach(pod -> world.pod(pod).down("CrashLoopBackOff"));
    world.wanting(TestCluster.changed(world.spec()));
    List<String> removed = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      String pod = firstStep(world).target().name();
      removed.add(pod);
      world.born(pod, 0, "0").server(ServerContainerState.RUNNING);
      world.later(SOON);
    }
    assertThat(removed).containsExactly("demo-0-2", "demo-0-1", "demo-0-0");
  }

  @Test
  void aPodThatIsLeavingForGoodIsNotMadeAnewBefore() {
    TestCluster world = TestCluster.calm(4);
    world.wanting(TestCluster.changed(Clusters.spec(3)));
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-0-2");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5})
  void moreThanOneAtATimeOnlyOnRequestAfterACanaryAndAsCopiesAllow(int asked) {
    JsonObject batch = Clusters.specDocument(5).with("rollingUpdateBatchSize", JsonValue.of(asked));
    TestCluster world = TestCluster.calm(TestCluster.withCopies(ClusterSpec.read(batch), 3));
    world.wanting(TestCluster.changed(world.spec()));
    threeCopies(world);
    assertThat(takenWithin(world, Duration.ofMinutes(1))).as("canary").containsExactly("demo-0-4");
    world.born("demo-0-4", 0, "0");
    world.joined("A1");
    threeCopies(world);
    assertThat(takenWithin(world, Duration.ofMinutes(1))).hasSize(Math.min(asked, 2));
  }

  @Test
  void aChangeOfOneRackHasItsOwnCanary() {
    String racks = "{rollingUpdateBatchSize: 2, rackConfig: {racks: [{id: 1}, {id: 2, zone: %s}]}}";
    TestCluster world = TestCluster.calm(TestCluster.withCopies(with(6, racks.formatted("a")), 3));
    world.wanting(TestCluster.withCopies(with(6, racks.formatted("b")), 3));
    threeCopies(world);

    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-2-2");
  }

  /** The restart is over only when all serve, which they never would without the repair. */
  @Test
  void aPodThatHangsAfterAnotherWasRestartedIsRepairedWhereCopiesAllow() {
    TestCluster world = TestCluster.calm(TestCluster.withCopies(TestCluster.spec(4), 3));
    world.wanting(TestCluster.changed(world.spec()));
    threeCopies(world);
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-0-3");

    world.born("demo-0-3", 0, "0");
    world.pod("demo-0-0").server(ServerContainerState.RUNNING);
    threeCopies(world.joined("A1"));

    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-0-0");
  }

  @Test
  void aPodThatIsDownWithFilesThatDieWithItIsMadeAnewOnceTheOthersHoldEveryRecord() {
    TestCluster world =
        TestCluster.calm(
            with(
                3,
                "{storage: {volumes: [{name: d, source: {emptyDir: {}}, aerospike: {path: /data}}]},"
                    + " aerospikeConfig: {namespaces: [{name: test, replication-factor: 2,"
                    + " storage-engine: {type: device, file: /data/test.dat, filesize: 4294967296}}]}}"));
    world.pod("demo-0-1").down("CrashLoopBackOff");
    world.joined("A1").wanting(TestCluster.changed(world.spec()));
    world.pod("demo-0-0").answers().set("statistics/migrate_partitions_remaining", "90");
    takenWithin(world, Duration.ofMinutes(1));
    assertThat(world.ledger().disruption().current()).isEmpty();

    assertThat(firstStep(world.joined("A1")).target().name()).isEqualTo("demo-0-1");
  }

  @Test
  void aPodThatLeavesIsMadeAnewFirstIfItWouldServeNobodyInASmallerCluster() {
    TestCluster world =
        TestCluster.calm(with(5, "{aerospikeConfig: {service: {min-cluster-size: 4}}}"));
    world.later(SOON).pass();

    assertThat(takenWithin(world.wanting(Clusters.spec(2)), Duration.ofMinutes(1)))
        .containsExactly("demo-0-4");
  }

  @Test
  void aChangeWhoseWriteLostARaceIsNotCalledCompleted() {
    TestCluster world = TestCluster.calm(3);
    world.wantingOnly(with(3, "{podSpec: {serviceAccountName: db}}"));

    world.pass(new StepOutcome.Conflict("the StatefulSet is in another version"));

    assertThat(world.status().phase()).contains(ClusterPhase.IN_PROGRESS);
  }

  /** Noon is on a Monday. */
  @Test
  void whoWaitsForAWindowIsNotOverdueUntilHalfAnHourOfItIsOver() {
    TestCluster world =
        TestCluster.calm(
            with(3, "{maintenanceWindows: [{days: [Wed], start: \"12:00\", duration: 4h}]}"));
    world.wanting(TestCluster.changed(world.spec())).pod("demo-0-0").silent();
    world.pass();
    for (int day = 0; day < 2; day++) {
      world.later(Duration.ofDays(1)).pass();
      assertThat(world.status().condition(ConditionType.DISRUPTION_OVERDUE)).isEmpty();
    }

    world.later(Duration.ofMinutes(31)).pass();

    assertThat(truth(world, ConditionType.DISRUPTION_OVERDUE)).isEqualTo(Status.TRUE);
  }

  private static ClusterSpec with(int size, String more) {
    return ClusterSpec.read(Clusters.specDocument(size).overlaidBy(Doc.of(more)));
  }

  private static void threeCopies(TestCluster world) {
    for (String pod : world.podNames()) {
      world
          .pod(pod)
          .answers()
          .set("namespace/test/replication-factor", "3")
          .set("namespace/test/effective_replication_factor", "3");
    }
  }

  @Test
  void whatABudgetProtectsIsTriedAgainLaterAndIsNoFailure() {
    ClusterSpec spec =
        ClusterSpec.read(TestCluster.spec(3).document().with("disablePDB", JsonValue.of(true)));
    TestCluster world = TestCluster.calm(spec).wanting(TestCluster.changed(spec));
    world.pass();
    world.later(SOON);
    Duration pause = Duration.ofSeconds(30);
    world.pass(new StepOutcome.Deferred("the budget demo-pdb allows none", pause));
    assertThat(world.status().failedReconcileCount()).isZero();
    assertThat(world.settled().requeue().at())
        .hasValueSatisfying(at -> assertThat(at).isBeforeOrEqualTo(world.now().plus(pause)));
    assertThat(world.status().condition(ConditionType.DISRUPTION_HELD).orElseThrow().message())
        .contains("demo-pdb");
    assertThat(world.ledger().disruption().current()).as("still announced").isPresent();
  }

  @Test
  void aTimeLimitIsToldAndNeitherSkipsNorGoesOn() {
    TestCluster world = changed(3);
    world.pod("demo-0-0").silent();
    List<ClusterEvent> told = new ArrayList<>();
    for (int minute = 0; minute < 120; minute++) {
      assertThat(taken(world.pass().plan())).isEmpty();
      told.addAll(world.settled().notices());
      world.later(Duration.ofMinutes(1));
    }
    assertThat(truth(world, ConditionType.DISRUPTION_OVERDUE)).isEqualTo(Status.TRUE);
    assertThat(told)
        .extracting(ClusterEvent::reason)
        .containsExactly("PDBUpdated", "RollingRestartDeferred", "DisruptionOverdue");

    world.joined("5EEE");
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-0-2");
    assertThat(world.status().condition(ConditionType.DISRUPTION_OVERDUE)).isEmpty();
  }

  @Test
  void somebodyLooksAgainWhenTheTimeIsUpAlthoughNothingHappens() {
    TestCluster world = changed(3);
    world.podNames().forEach(pod -> world.pod(pod).server(ServerContainerState.UNKNOWN));
    world.pass();
    assertThat(world.settled().requeue().at()).contains(world.now().plus(Duration.ofMinutes(30)));
  }

  /** An image, resources, or anything else in the pod reaches every pod, not only the conf. */
  @Test
  @Tag("F010")
  @Tag("F011")
  void whateverChangesThePodRestartsIt() {
    for (String field : List.of("image", "podSpec", "bandwidthConfig", "storage")) {
      TestCluster world = TestCluster.calm(3);
      world.wanting(ClusterSpec.read(other(field)));
      assertThat(takenWithin(world, Duration.ofMinutes(1))).as(field).containsExactly("demo-0-2");
    }
  }

  private static JsonObject other(String field) {
    JsonObject whole = Clusters.specDocument(3);
    JsonObject emptyDir = JsonObject.build().put("emptyDir", JsonObject.EMPTY).build();
    return switch (field) {
      case "image" -> whole.with("image", JsonValue.of("aerospike:ce-8.1.2.0"));
      case "podSpec" ->
          whole.with("podSpec", JsonObject.build().put("dnsPolicy", "ClusterFirst").build());
      case "bandwidthConfig" ->
          whole.with("bandwidthConfig", JsonObject.build().put("ingress", "10M").build());
      default ->
          whole.with(
              "storage",
              JsonObject.build()
                  .put(
                      "volumes",
                      io.acko.domain.json.JsonArray.of(
                          JsonObject.build().put("name", "tmp").put("source", emptyDir).build()))
                  .build());
    };
  }

  /** The next pod waits until the one before it is ready and the cluster stable. */
  @ParameterizedTest
  @EnumSource(names = {"ABSENT", "ENDED", "RUNNING", "UNKNOWN"})
  @Tag("B002")
  @Tag("F012")
  void theNextPodWaitsForTheOneBefore(ServerContainerState state) {
    TestCluster world = changed(3);
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-0-2");
    world.born("demo-0-2", 0, "0").server(state);
    world.joined("5EEE");
    assertThat(takenWithin(world, Duration.ofHours(2))).isEmpty();
  }

  /** However long a pod has been broken, the correction reaches it. */
  @Test
  @Tag("B004")
  @Tag("F013")
  void aPodBrokenForLongGetsTheCorrection() {
    TestCluster world = TestCluster.calm(3);
    world.pod("demo-0-1").down("CrashLoopBackOff");
    world.joined("5EEE").later(Duration.ofHours(30));
    world.pass();
    world.wanting(TestCluster.changed(world.spec()));
    assertThat(firstStep(world).target().name()).isEqualTo("demo-0-1");
  }

  /** None means none. */
  @ParameterizedTest
  @ValueSource(strings = {"0", "0%", "33%"})
  @Tag("B064")
  @Tag("F029")
  void noIgnorablePodMeansNone(String share) {
    JsonValue told =
        share.endsWith("%") ? JsonValue.of(share) : JsonValue.of(Integer.parseInt(share));
    JsonObject racks = TestCluster.oneRack().with("maxIgnorablePods", told);
    TestCluster world =
        TestCluster.calm(ClusterSpec.read(Clusters.specDocument(3).with("rackConfig", racks)));
    world.pod("demo-1-0").server(ServerContainerState.ABSENT);
    world.joined("5EEE").wanting(TestCluster.changed(world.spec()));
    world.born("demo-1-0", 1, "0").server(ServerContainerState.ABSENT);
    world.joined("5EEE");
    assertThat(takenWithin(world, Duration.ofMinutes(10))).isEmpty();
  }

  /** With leave to ignore one, a bad change still stops after its first pod. */
  @Test
  void whatTheRolloutItselfBrokeIsNeverIgnored() {
    JsonObject racks = TestCluster.oneRack().with("maxIgnorablePods", JsonValue.of(1));
    TestCluster world =
        TestCluster.calm(ClusterSpec.read(Clusters.specDocument(4).with("rackConfig", racks)));
    world.wanting(TestCluster.changed(world.spec()));
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-1-3");
    world.born("demo-1-3", 1, "0").server(ServerContainerState.ABSENT);
    world.joined("5EEE");
    assertThat(takenWithin(world, Duration.ofHours(1))).isEmpty();
  }

  /** What is awaited, and since when, is told on every pass. */
  @Test
  @Tag("F030")
  void theStatusIsTrueWhileARolloutWaits() {
    TestCluster world = changed(3);
    world.pod("demo-0-0").silent();
    world.pass();
    assertThat(world.status().pendingRestartPods())
        .containsExactly("demo-0-0", "demo-0-1", "demo-0-2");
    Condition held = world.status().condition(ConditionType.DISRUPTION_HELD).orElseThrow();
    assertThat(held.reason()).isEqualTo("AerospikeUnreachable");
    assertThat(held.since()).isEqualTo(Clusters.NOON);
    world.later(Duration.ofMinutes(3)).pass();
    assertThat(world.status().condition(ConditionType.DISRUPTION_HELD)).contains(held);
  }

  /** A pod on its way out is not taken again. */
  @Test
  @Tag("F032")
  void aTerminatingPodIsNotTakenTwice() {
    TestCluster world = changed(3);
    assertThat(takenWithin(world, Duration.ofMinutes(1))).containsExactly("demo-0-2");
    world.pod("demo-0-2").terminating();
    assertThat(takenWithin(world, Duration.ofMinutes(5))).isEmpty();
  }

  /** Somebody else took a pod; no other may go before it is whole again. */
  @Test
  @Tag("B001")
  void aPodThatSomebodyElseTookHoldsTheOthers() {
    TestCluster world = changed(3);
    world.born("demo-0-0", 0, "0").server(ServerContainerState.RUNNING);
    assertThat(takenWithin(world, Duration.ofMinutes(5))).isEmpty();
    assertThat(world.ledger().disruption().lostNodes()).containsOnlyKeys("demo-0-0");
    assertThat(truth(world, ConditionType.DATA_AT_RISK)).isEqualTo(Status.TRUE);
    assertThat(world.ledger().disruption().lostNodes().get("demo-0-0").pod())
        .isEqualTo(new Uid("uid-demo-0-0"));
  }

  /** A fault of one pod never leads to another's restart. */
  @Test
  @Tag("B008")
  void aBrokenPodAsWantedLeadsToNoRestart() {
    TestCluster world = TestCluster.calm(3);
    world.pod("demo-0-1").down("Error");
    world.joined("5EEE");
    assertThat(takenWithin(world, Duration.ofHours(1))).isEmpty();
  }

  /** S5, S6: nobody answers, or the counters of those who do read 0 before the rebalance. */
  @Test
  void aServerThatDoesNotAnswerHoldsTheRolloutS5() {
    TestCluster world = changed(3);
    world.pod("demo-0-0").silent();
    assertThat(takenWithin(world, Duration.ofHours(1))).isEmpty();
  }

  @Test
  void aRestartWaitsForNothingItselfWhenAllIsDone() {
    TestCluster world = TestCluster.calm(3);
    world.pass();
    assertThat(world.settled().requeue().at())
        .isEqualTo(Optional.of(world.now().plus(Duration.ofMinutes(1))));
  }
}
