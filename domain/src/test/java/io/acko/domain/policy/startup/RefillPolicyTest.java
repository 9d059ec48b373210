package io.acko.domain.policy.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.DisruptionCheckResult;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.RefillRequest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.observation.KubernetesNodeHealth;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ScaleDowns;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.MigrationSettings;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.topology.PodRevisionComparison;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Refill;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operator's part of a refill, from the recorded restart to the command for the new pod. */
class RefillPolicyTest {
  private static final String POD = "demo-0-2";
  private static final String PEER = "demo-0-1";
  private static final ClusterSpec KEEP =
      ClusterSpec.read(
          TestCluster.spec(3)
              .document()
              .overlaidBy(
                  json(
                      """
                      {"storage": {"volumes": [{"name": "data", "aerospike": {"path": "/data"},
                         "source": {"persistentVolume": {"size": "1Gi"}}}]},
                       "aerospikeConfig": {"namespaces": [{"name": "test", "replication-factor": 2,
                         "storage-engine": {"type": "device", "file": "/data/a", "filesize": "128M"}}]}}
                      """)));
  private static final ClusterSpec REFILL =
      with(KEEP, "{\"lifecycle\": {\"onPlannedRestart\": \"Refill\"}}");

  private final TestCluster cluster = TestCluster.stable(REFILL);

  @Test
  void authorizesOnlyTheReplacementThatTheStatusNames() {
    restart();
    assertThat(commands()).isEmpty();

    cluster.reconcile();

    assertThat(commands())
        .singleElement()
        .asString()
        .matches("refill B0B false test \\S+:3000 \\S+:3000\n" + TestCluster.KEY);
    assertThat(cluster.operatorState().disruption().lostNodes()).containsOnlyKeys(POD);
    assertThat(abandoned()).isEmpty();
  }

  @Test
  void waitsWhileThePreviousServerIsStillAMember() {
    restart();
    cluster.pod(PEER).responses().set("statistics/cluster_size", "3");
    cluster.reconcile();

    assertThat(commands()).isEmpty();
    assertThat(refill().stage()).isEqualTo(Refill.Stage.PENDING);
  }

  @Test
  void unreachableNodeDelaysTheAuthorization() {
    restart();
    cluster.pod(PEER).unreachable();
    cluster.reconcile();

    assertThat(commands()).isEmpty();
    assertThat(refill().stage()).isEqualTo(Refill.Stage.PENDING);
  }

  @Test
  void abandonsWhenAnUnreadyPeerLosesItsNode() {
    restart();
    cluster.pod(PEER).on("c").server(ServerContainerState.RUNNING);
    cluster.withNodeState(KubernetesNodeHealth.State.UNREACHABLE, "c").reconcile();

    assertThat(refill().cause()).contains("does not know whether " + PEER + " still runs");
  }

  @Test
  void abandonsWhenAPeerHasMissedAWriteWhileTheOldPodStopped() {
    restart();
    cluster.pod(PEER).responses().set("sets/test", "ns=test:set=acko-missed-writes:objects=0;");
    cluster.reconcile();

    assertThat(refill().stage()).isEqualTo(Refill.Stage.ABANDONED);
    assertThat(refill().cause()).isEqualTo(PEER + " may have missed writes");
    assertThat(commands()).containsExactly("keep");
  }

  @Test
  void abandonsWhenAPeerHasNoSetNameLeftForTheMark() {
    restart();
    cluster.pod(PEER).responses().set("sets/test", "ns=test:set=a:objects=1;".repeat(4095));
    cluster.reconcile();

    assertThat(refill().cause()).isEqualTo(PEER + " may have missed writes");
    assertThat(commands()).containsExactly("keep");
  }

  @Test
  void abandonsWhenAPeerWithoutAnAgentHasRunOutOfBlocks() {
    cluster.withPvcs().reconcile();
    fillNodes();
    cluster.withSpec(TestCluster.changed(REFILL)).accept(Loss.CRASH_DURING_REFILL, "test");
    awaitRestart();
    cluster.pod(PEER).responses().set("namespace/test/storage-engine.file[0]", "/data/a");
    cluster.pod(PEER).responses().set("namespace/test/storage-engine.file[0].free_wblocks", "8");
    cluster.reconcile();

    assertThat(refill().cause()).isEqualTo(PEER + " may have missed writes");
    assertThat(commands()).containsExactly("keep");
  }

  @Test
  void abandonsWhenOnlyTheUptimeShowsARestart() {
    restart();
    cluster.reconcile();
    cluster.pod(POD).refill(commands().getFirst(), Optional.empty());
    cluster.later(Duration.ofMinutes(1)).pod(PEER).responses().set("statistics/uptime", "20");
    cluster.reconcile();

    assertThat(commands()).containsExactly("keep");
    assertThat(abandoned())
        .singleElement()
        .asString()
        .contains(PEER + " has stopped or restarted", "Deleted records may return");
  }

  @Test
  @Tag("full")
  void secondChangeWaitsForALongRefillAndRefillsAgain() {
    restart();
    cluster.addPod(POD, 0, "C0C");
    cluster.joined("C0C").later(Duration.ofHours(1)).pod(POD).server(ServerContainerState.JOINING);
    cluster.withSpec(with(REFILL, "{\"image\": \"aerospike:ce-8.1.2.1\"}"));
    cluster.pod(PEER).responses().set("statistics/migrate_partitions_remaining", "900");

    assertThat(ScaleDowns.next(cluster, Duration.ofHours(1))).noneMatch(WriteStep::removesPod);

    cluster.pod(PEER).responses().set("statistics/migrate_partitions_remaining", "0");
    assertThat(ScaleDowns.next(cluster, Duration.ofMinutes(1)))
        .singleElement()
        .matches(step -> step.removesPod() && step.target().name().equals(POD));
    assertThat(cluster.operatorState().journal().current().orElseThrow().refill()).isPresent();
  }

  @Test
  void secondReplacementIsNotAuthorized() {
    restart();
    cluster.reconcile();
    replace();
    cluster.reconcile();

    assertThat(commands()).containsExactly("keep");
    assertThat(refill().cause()).isEqualTo("the new pod was deleted");
  }

  @Test
  void podThatAUserDeletedKeepsItsRecords() {
    cluster.withSpec(TestCluster.changed(REFILL));
    replace();
    cluster.reconcile();

    assertThat(commands()).containsExactly("keep");
  }

  @Test
  void abandonsARestartThatNoOperatorObservedInTime() {
    restart();
    cluster.later(Duration.ofMinutes(6)).reconcile();

    assertThat(refill().cause()).contains("in time");
  }

  @Test
  void changeToKeepWithdrawsTheAuthorization() {
    restart();
    cluster.reconcile();
    cluster.pod(POD).refill(commands().getFirst(), Optional.empty());
    cluster.withSpec(TestCluster.changed(KEEP)).reconcile();

    assertThat(commands()).containsExactly("keep");
  }

  @Test
  void neverEmptiesTheOnlyReplicaEvenIfDataLossIsAllowed() {
    cluster.allowDataLoss("test");
    cluster
        .podNames()
        .forEach(
            pod ->
                cluster
                    .pod(pod)
                    .responses()
                    .set("namespace/test/effective_replication_factor", "1"));

    assertThat(
            DisruptionCheckResult.of(
                cluster.safety(),
                DisruptionRequest.restart(List.of(POD), RestartReason.MANUAL_RESTART),
                ReconcileDelays.DEFAULT))
        .isInstanceOfSatisfying(
            DisruptionCheckResult.AwaitingConfirmation.class,
            recorded ->
                assertThat(
                        recorded
                            .state()
                            .journal()
                            .current()
                            .orElseThrow()
                            .refill()
                            .orElseThrow()
                            .namespaces())
                    .isEmpty());
  }

  @Test
  void refillUnderAHoldDoesNotWaitForMigrations() {
    cluster
        .withAgents()
        .toldToHold(MigrationSettings.NO_DEADLINE)
        .reporting("namespace/test/storage-engine.stop-writes-used-pct", "4")
        .reporting("namespace/test/data_used_pct", "3");
    restart();
    cluster.reconcile();

    assertThat(commands()).singleElement().asString().startsWith("refill B0B true ");
  }

  @Test
  void podWithAnOldCopyOfTheConfigMapGetsItsCommand() {
    replace();

    assertThat(cluster.observed().configMapEntry(0, StartupFiles.REFILL_DUE)).isEmpty();
    assertThat(commands()).containsExactly(ObservedRefill.KEEP);
  }

  @Test
  void keepsTheStorageIfTheOtherNodesLackRoom() {
    fillNodes();
    restart();
    cluster.reconcile();

    assertThat(commands()).containsExactly(ObservedRefill.KEEP);
  }

  /** Only full nodes restart without room on the others, and only to get a higher limit. */
  private void fillNodes() {
    cluster
        .podNames()
        .forEach(
            pod ->
                cluster
                    .pod(pod)
                    .responses()
                    .set("namespace/test/data_used_bytes", "600000000")
                    .set("namespace/test/storage-engine.stop-writes-used-pct", "60")
                    .set("namespace/test/stop_writes", "true"));
  }

  @Test
  void keepsTheStorageIfANodeRunsOutOfBlocks() {
    restart();
    cluster.reconcile();
    cluster.pod(POD).refill(commands().getFirst(), Optional.empty());
    cluster.pod(PEER).responses().set("namespace/test/storage-engine.file[0]", "/data/a");
    cluster.pod(PEER).responses().set("namespace/test/storage-engine.file[0].free_wblocks", "8");
    cluster.reconcile();

    assertThat(commands()).containsExactly(ObservedRefill.KEEP);
  }

  @Test
  void allowedWipeWithoutRoomCountsAsALostReplica() {
    cluster.withPvcs().reconcile();
    fillNodes();
    cluster.withSpec(TestCluster.changed(REFILL)).accept(Loss.CRASH_DURING_REFILL, "test");
    awaitRestart();
    // Without room, the other nodes cannot finish copying the pod's records.
    cluster.reporting("statistics/migrate_partitions_remaining", "7");
    cluster.reconcile();
    assertThat(commands()).singleElement().asString().startsWith("refill B0B true ");
    cluster.pod(POD).refill(commands().getFirst(), Optional.of(ObservedRefill.EMPTIED));
    cluster.reconcile();
    cluster.without(PEER).withoutObject(ObjectNames.pvc("data", PEER)).reconcile();

    assertThat(cluster.operatorState().possibleDataLoss()).isPresent();
  }

  @Test
  void warnsOfAnUnreadyPodThatIsReplacedWithoutARefill() {
    cluster.pod(POD).down("Error");
    restart();
    cluster.reconcile();
    assertThat(abandoned()).singleElement().asString().contains(POD + " keeps its storage");

    cluster.reconcile();
    assertThat(abandoned()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"kept, 1", "terminating, 0", "deleted, 0"})
  void warnsOfASkippedRefillOnlyIfThePvcIsKept(String state, int warnings) {
    cluster.withPvcs().reconcile();
    cluster.pod(POD).down("Error");
    restart();
    ObservedObject pvc = cluster.observed().object(ObjectNames.pvc("data", POD)).orElseThrow();
    switch (state) {
      case "terminating" -> cluster.withObject(PvcFixtures.terminating(pvc));
      case "deleted" -> cluster.withoutObject(pvc.ref());
      default -> {}
    }
    cluster.reconcile();

    assertThat(abandoned()).hasSize(warnings);
  }

  @Test
  void warnsOfAPodThatIsEvictedBeforeItsRequestedRefill() {
    cluster.withSpec(
        with(
            KEEP,
            "{\"operations\": [{\"kind\": \"PodRestart\", \"id\": \"a\", \"refill\": true}]}"));
    cluster.reconcile();
    cluster.addPod(PEER, 0, "B0B").server(ServerContainerState.ABSENT).refill("", Optional.empty());
    cluster.reconcile();

    assertThat(abandoned()).singleElement().asString().contains(PEER + " keeps its storage");
  }

  @ParameterizedTest
  @CsvSource({"0, false, 0", "500, false, 1", "0, true, 1"})
  void withoutAHistoryWarnsOnlyIfTheClusterMayHaveRecords(
      String records, boolean listsMembersWithData, int warnings) {
    cluster.withSpec(TestCluster.changed(REFILL)).withPvcs();
    replace();
    cluster.reporting("namespace/test/objects", records);
    cluster.reporting("namespace/test/master_objects", records);
    ObservedObject configMap =
        cluster.observed().object(cluster.observed().names().configMap(0)).orElseThrow();
    JsonObject data =
        JsonObject.build()
            .put(StartupFiles.REFILL_DUE, "true")
            .put(StartupFiles.MEMBERS, "demo-0-0\ndemo-0-1\ndemo-0-2\n")
            .put(StartupFiles.MEMBERS_HAVE_DATA, listsMembersWithData ? "/data/a\n" : "")
            .build();
    JsonObject body = configMap.body().overlaidBy(JsonObject.of("data", data));
    cluster.withObject(
        new ObservedObject(
            configMap.ref(),
            configMap.uid(),
            configMap.version(),
            configMap.owner(),
            /* terminating= */ false,
            body));
    cluster.status(ClusterStatus.NONE);

    assertThat(cluster.reconcile().plan().steps())
        .filteredOn(WriteStep.Annotate.class::isInstance)
        .map(step -> ((WriteStep.Annotate) step).value())
        .contains(ObservedRefill.KEEP);
    assertThat(abandoned()).hasSize(warnings);
  }

  @Test
  void reportOfThePodOverridesALateWithdrawal() {
    restart();
    cluster.reconcile();
    cluster.pod(PEER).down("Error");
    cluster.reconcile();
    cluster.pod(POD).refill("keep", Optional.of(ObservedRefill.EMPTIED));
    cluster.reconcile();

    assertThat(refill().stage()).isEqualTo(Refill.Stage.REFILLING);
  }

  @Test
  void refillsThePodOfARemovedRackToo() {
    ClusterSpec twoRacks =
        with(REFILL, "{\"rackConfig\": {\"racks\": [{\"id\": 1}, {\"id\": 2}]}}");
    ObservedCluster observed =
        TestCluster.stable(twoRacks)
            .withSpec(with(REFILL, "{\"rackConfig\": {\"racks\": [{\"id\": 1}]}}"))
            .observed();

    assertThat(
            RefillRequest.namespaces(observed.resource(), observed.pod("demo-2-0").orElseThrow()))
        .containsExactly("test");
  }

  @Test
  void changeOfTheFieldOutdatesNoPod() {
    PodRevisionComparison revisions =
        PodRevisionComparison.of(TestCluster.stable(KEEP).withSpec(REFILL).observed());

    assertThat(revisions.outdated()).isEmpty();
  }

  /** Lets the operator restart a pod, whose replacement then waits in its init container. */
  private void restart() {
    cluster.withSpec(TestCluster.changed(REFILL));
    awaitRestart();
  }

  private void awaitRestart() {
    for (int i = 0;
        cluster.reconcile().plan().steps().stream().noneMatch(WriteStep::removesPod);
        i++) {
      assertThat(i).as("%s", cluster.status().phaseReason()).isLessThan(20);
      cluster.later(Duration.ofSeconds(3));
    }
    replace();
  }

  private void replace() {
    cluster.addPod(POD, 0, "B0B").server(ServerContainerState.ABSENT).refill("", Optional.empty());
    cluster.joined("B0B").pod(POD).unreachable();
  }

  private List<ClusterEvent> abandoned() {
    return cluster.lastResult().events().stream()
        .filter(event -> event.reason().equals("RefillAbandoned"))
        .toList();
  }

  private Refill refill() {
    return cluster.operatorState().disruption().refill().orElseThrow();
  }

  private List<String> commands() {
    return new RefillPolicy().evaluate(cluster.context()) instanceof PolicyResult.Apply apply
        ? apply.steps().stream().map(step -> ((WriteStep.Annotate) step).value()).toList()
        : List.of();
  }

  private static ClusterSpec with(ClusterSpec spec, String patch) {
    return ClusterSpec.read(spec.document().overlaidBy(json(patch)));
  }

  private static JsonObject json(String text) {
    return JsonParser.parse(text.replaceAll("\\s", "")).orElseThrow().asMap();
  }
}
