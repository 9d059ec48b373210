package io.acko.domain.disruption;

import static io.acko.domain.disruption.PersistentClusters.migrating;
import static io.acko.domain.disruption.PersistentClusters.records;
import static io.acko.domain.disruption.PersistentClusters.recovered;
import static io.acko.domain.disruption.PersistentClusters.scalingDown;
import static io.acko.domain.disruption.PersistentClusters.spec;
import static io.acko.domain.disruption.PersistentClusters.stable;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.records.RecordLocations;
import io.acko.domain.disruption.records.ServerFate;
import io.acko.domain.observation.KubernetesNodeHealth.State;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Journal;
import io.acko.domain.status.NamespaceHistory;
import io.acko.domain.status.RestartReason;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests whether a server counts as stopped, and whether its stop may have lost writes. */
class ServerFateTest {
  private static final String POD = "demo-0-2";
  private static final String NODE = "c";
  private static final Uid UID = new Uid("uid-" + POD);

  private final TestCluster cluster = stable(3, 2);

  ServerFateTest() {
    cluster.pod(POD).on(NODE);
    cluster.withHistoryUpdated();
  }

  @ParameterizedTest(name = "{0} on a node that is {1}, terminating: {2}")
  @CsvSource({
    "RUNNING, READY,       false, RUNNING, RUNNING,   SHUT_DOWN",
    "RUNNING, NOT_READY,   false, RUNNING, RUNNING,   SHUT_DOWN",
    "RUNNING, UNREACHABLE, false, UNKNOWN, UNKNOWN,   KILLED",
    "RUNNING, DELETED,     false, UNKNOWN, UNKNOWN,   KILLED",
    "UNKNOWN, READY,       false, UNKNOWN, UNKNOWN,   KILLED",
    "ENDED,   READY,       false, ENDED,   KILLED,    SHUT_DOWN",
    "ENDED,   UNREACHABLE, false, UNKNOWN, KILLED,    KILLED",
    "READY,   READY,       true,  READY,   SHUT_DOWN, SHUT_DOWN",
    "ENDED,   READY,       true,  ENDED,   SHUT_DOWN, SHUT_DOWN",
    "ENDED,   UNREACHABLE, true,  UNKNOWN, SHUT_DOWN, SHUT_DOWN",
    "READY,   UNREACHABLE, true,  UNKNOWN, KILLED,    KILLED"
  })
  void podAndNodeDecideTogether(
      ServerContainerState reported,
      State node,
      boolean terminating,
      ServerContainerState observed,
      ServerFate whilePodExists,
      ServerFate oncePodIsGone) {
    cluster.withNodeState(node, NODE).pod(POD).server(reported);
    if (terminating) {
      cluster.pod(POD).terminating();
    }

    assertThat(cluster.observed().pod(POD).orElseThrow().server()).isEqualTo(observed);
    assertThat(fate()).isEqualTo(whilePodExists);
    assertThat(fateAfterReplacement()).isEqualTo(oncePodIsGone);
  }

  @Test
  void crashIsRememberedWhileThePodIsDeleted() {
    cluster
        .pod(POD)
        .server(ServerContainerState.ENDED)
        .failing(PodProblem.terminated(ObjectNames.SERVER_CONTAINER, "OOMKilled", 137, ""));
    cluster.withHistoryUpdated().pod(POD).terminating();

    assertThat(fateAfterReplacement()).isEqualTo(ServerFate.KILLED);
  }

  @Test
  void restartIsNoticedWhileThePodIsDeleted() {
    cluster.pod(POD).restartContainer().terminating();

    assertThat(fate()).isEqualTo(ServerFate.KILLED);
  }

  @Test
  void lostNodeIsRememberedIfItsKubeletReturnsAndEndsThePod() {
    cluster.pod(POD).server(ServerContainerState.UNKNOWN);
    cluster.withHistoryUpdated().pod(POD).server(ServerContainerState.ENDED).terminating();

    assertThat(fateAfterReplacement()).isEqualTo(ServerFate.KILLED);
  }

  @Test
  void lostNodeIsForgottenIfTheServerHasSurvived() {
    cluster.pod(POD).server(ServerContainerState.UNKNOWN);
    cluster.withHistoryUpdated().pod(POD).server(ServerContainerState.RUNNING);

    assertThat(fateAfterReplacement()).isEqualTo(ServerFate.SHUT_DOWN);
  }

  @ParameterizedTest
  @CsvSource({"READY,SHUT_DOWN", "NOT_READY,SHUT_DOWN", "UNREACHABLE,KILLED", "DELETED,KILLED"})
  void formerNodeDecidesOnceIfThePodVanishedUnobserved(State node, ServerFate expected) {
    assertThat(UnwatchedResourceQuery.of(cluster.observed()).healthOf()).isEmpty();
    cluster.addPod(POD, 0, "A1").on("other");
    // The first attempt to read the Node fails.
    migrating(cluster, "A1");
    assertThat(UnwatchedResourceQuery.of(cluster.observed()).healthOf()).containsExactly(NODE);

    cluster.withNodeState(node, NODE).withHistoryUpdated();

    assertThat(UnwatchedResourceQuery.of(cluster.observed()).healthOf()).isEmpty();
    cluster.withNodeState(node == State.READY ? State.DELETED : State.READY, NODE);
    assertThat(fate()).isEqualTo(expected);
  }

  @Test
  void nodeMayBeDeletedAfterADrain() {
    cluster.without(POD).withNodeState(State.DELETED, NODE);

    assertThat(fate(cluster.observed().withEvictedPods(Set.of(UID))))
        .isEqualTo(ServerFate.SHUT_DOWN);
  }

  @Test
  void nodeMayBeDeletedAfterAScaleDown() {
    Journal removal = scalingDown(true).operatorState().journal();
    cluster.operatorState(cluster.operatorState().withJournal(_ -> removal));
    cluster.without(POD).withNodeState(State.DELETED, NODE);

    assertThat(fate()).isEqualTo(ServerFate.SHUT_DOWN);
  }

  @Test
  void nodeMayBeDeletedAfterItsPodWasSeenTerminating() {
    cluster.pod(POD).terminating();
    cluster.withHistoryUpdated().without(POD).withNodeState(State.DELETED, NODE);

    assertThat(fate()).isEqualTo(ServerFate.SHUT_DOWN);
  }

  @Test
  void forcedDeletionKillsTheServerEvenIfItsNodeStillLooksReady() {
    cluster.without(POD).withNodeState(State.READY, NODE);

    assertThat(fate(cluster.observed().withForceDeletedPods(Set.of(UID))))
        .isEqualTo(ServerFate.KILLED);
  }

  @Test
  void podOfADeletedStatefulSetHasNotFailed() {
    cluster.without(POD).withoutObject(cluster.observed().names().statefulSet(0));
    NamespaceHistory before = records(cluster).history();

    assertThat(fate()).isEqualTo(ServerFate.UNKNOWN);
    assertThat(records(cluster.withHistoryUpdated()).history()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({"READY,true", "UNREACHABLE,false"})
  void crashingPodIsNotRepairedWhileItsKubeletCouldHaveRestartedIt(State node, boolean isSafe) {
    cluster.withSpec(TestCluster.changed(spec(3, 2))).withNodeState(node, NODE);
    cluster.pod(POD).down("CrashLoopBackOff");
    recovered(cluster, "A1");
    DisruptionRequest repair = DisruptionRequest.repair(POD, RestartReason.CONFIG_CHANGED);

    assertThat(DisruptionGuard.check(cluster.safety(), repair).toString().contains("STATE_KNOWN"))
        .isNotEqualTo(isSafe);
  }

  private ServerFate fateAfterReplacement() {
    cluster.withHistoryUpdated().addPod(POD, 0, "A1");
    cluster.withNodeState(State.READY, NODE);
    return fate();
  }

  private ServerFate fate() {
    return fate(cluster.observed());
  }

  private ServerFate fate(ObservedCluster observed) {
    return RecordLocations.of(observed, cluster.operatorState()).of("test").orElseThrow().fate(POD);
  }
}
