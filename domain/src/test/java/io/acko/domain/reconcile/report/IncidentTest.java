package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.SafeAdvice;
import io.acko.domain.TestCluster;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.KubernetesNodeHealth;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedEvent;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.topology.PendingPods;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Headline;
import io.acko.domain.status.Headline.State;
import io.acko.domain.status.PossibleDataLoss;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks what an on-call engineer is told in an incident. */
class IncidentTest {
  private static final String POD = "demo-0-1";

  private final TestCluster cluster = TestCluster.stable(3);

  private Headline headline() {
    cluster.later(Duration.ofSeconds(20)).reconcile();
    return Headline.of(cluster.status());
  }

  private static PodProblem exit(String reason, int code, String log) {
    return PodProblem.terminated(ObjectNames.SERVER_CONTAINER, reason, code, log);
  }

  private List<String> warnings() {
    return cluster.lastResult().events().stream()
        .filter(event -> event.severity() == ClusterEvent.Severity.WARNING)
        .map(ClusterEvent::reason)
        .toList();
  }

  private void observe(
      Map<Uid, List<ObservedEvent>> events, Map<String, Reading<KubernetesNodeHealth>> nodes) {
    cluster.withUnwatched(
        new UnwatchedResources(
            new TreeMap<>(),
            new Reading.Unknown<>(""),
            new TreeMap<>(),
            events,
            new Reading.Unknown<>(""),
            new TreeMap<>(nodes),
            new TreeMap<>()));
  }

  @Test
  void plannedChangeNeedsNobody() {
    assertThat(headline().state()).isEqualTo(State.HEALTHY);
    cluster.withSpec(TestCluster.changed(cluster.spec()));

    assertThat(headline().state()).isEqualTo(State.UPDATING);
    assertThat(warnings()).isEmpty();
  }

  @Test
  void deadMachineWithAllReplicasFailsWithOneActionAndOneWarningPerProblem() {
    headline();
    List.of(POD, "demo-0-2")
        .forEach(
            pod ->
                cluster.pod(pod).on("worker-2").server(ServerContainerState.UNKNOWN).unreachable());
    observe(
        Map.of(),
        Map.of(
            "worker-2",
            new Reading.Known<>(
                new KubernetesNodeHealth(
                    "worker-2", KubernetesNodeHealth.State.UNREACHABLE, Optional.empty(), false))));

    Headline headline = headline();

    assertThat(headline.state()).isEqualTo(State.FAILED);
    assertThat(headline.shown())
        .extracting(Problem::reason)
        .containsExactly(Reason.RECORDS_UNAVAILABLE, Reason.KUBERNETES_NODE_DOWN);
    assertThat(headline.message()).contains("worker-2");
    assertThat(cluster.status().conditionList())
        .allSatisfy(condition -> assertThat(condition.message()).hasSizeLessThan(300));
    assertThat(Headline.lastResorts(cluster.status()))
        .singleElement()
        .asString()
        .contains("kubectl taint node worker-2");
    assertThat(cluster.status().problems())
        .filteredOn(Problem::needsPerson)
        .extracting(problem -> problem.advice().text())
        .containsOnly(headline.advice().orElseThrow().text());
    assertThat(warnings())
        .containsExactly("RecordsUnavailable", "KubernetesNodeDown", "MemberUnreachable");
    headline();
    assertThat(warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "Unknown, 255, NODE_RESTARTED",
    "Error, 137, CONTAINER_KILLED",
    "OOMKilled, 137, OOM_KILLED",
    "Error, 1, CONTAINER_CRASHED"
  })
  void namesWhyAServerEndedAndQuotesNoInfoLine(String kubeletReason, int code, Reason expected) {
    headline();
    cluster
        .pod(POD)
        .server(ServerContainerState.ENDED)
        .failing(exit(kubeletReason, code, "Jun 01 GMT: INFO (info): (ticker.c:1) heartbeat"));

    Headline headline = headline();

    assertThat(headline.state()).isEqualTo(State.DEGRADED);
    assertThat(headline.shown()).extracting(Problem::reason).containsExactly(expected);
    assertThat(headline.message()).doesNotContain("INFO");
  }

  @Test
  void wayOutThatKeepsTheVolumeComesFirst() {
    Problem outage =
        new Problem(
            Reason.CLUSTER_INCOMPLETE, "", Obstacle.of("", new LastResort("delete", "records")));
    Problem machine =
        new Problem(
            Reason.KUBERNETES_NODE_DOWN, "", Obstacle.of("", new LastResort("taint", "memory")));
    ClusterStatus status = ClusterStatus.builder().problems(List.of(outage, machine)).build();

    assertThat(Headline.lastResorts(status)).map(LastResort::step).startsWith("taint", "delete");
  }

  @Test
  void dropsTheCureOfAFailedStartOnceTheServerResponds() {
    headline();
    cluster
        .pod(POD)
        .server(ServerContainerState.RUNNING)
        .failing(exit("Error", 134, "CRITICAL (smd): invalid file 'sindex.smd'"))
        .restartContainer()
        .unreachable();
    assertThat(headline().shown()).extracting(Problem::reason).contains(Reason.METADATA_DAMAGED);

    cluster.pod(POD).joining();
    cluster.joined("BAB");
    headline();

    assertThat(cluster.observed().pod(POD).orElseThrow().problem()).isPresent();
    assertThat(cluster.status().phaseReason() + cluster.status().problems())
        .doesNotContain("sindex.smd", "remove the file");
  }

  @Test
  void namesTheConnectionLimitIfAServerClosesConnections() {
    assertThat(reasonsIfConnectionsAreClosed()).containsExactly(Reason.SERVER_CLOSES_CONNECTIONS);
  }

  @Test
  void doesNotBlameTheConnectionLimitIfTheServerStops() {
    headline();

    cluster.pod(POD).server(ServerContainerState.ENDED);
    assertThat(reasonsIfConnectionsAreClosed()).doesNotContain(Reason.SERVER_CLOSES_CONNECTIONS);

    cluster.pod(POD).server(ServerContainerState.READY).terminating();
    assertThat(reasonsIfConnectionsAreClosed()).doesNotContain(Reason.SERVER_CLOSES_CONNECTIONS);
  }

  private List<Reason> reasonsIfConnectionsAreClosed() {
    ObservedCluster observed =
        cluster
            .observed()
            .withNodes(
                new TreeMap<>(
                    Map.of(POD, new Reading.Unknown<>(AerospikeEndpoint.CONNECTION_CLOSED))));
    return new PendingPods(observed).problems(Instant.EPOCH).stream().map(Problem::reason).toList();
  }

  @Test
  void namesAHungServerAndThenTheLivenessProbe() {
    headline();
    cluster.pod(POD).server(ServerContainerState.RUNNING).unreachable();
    assertThat(headline().shown())
        .extracting(Problem::reason)
        .containsExactly(Reason.SERVER_NOT_RESPONDING);

    cluster.pod(POD).restartContainer().failing(exit("Error", 137, ""));
    String killing = "Container aerospike-server failed liveness probe, will be restarted";
    observe(
        Map.of(
            new Uid("uid-" + POD),
            List.of(new ObservedEvent(false, "Killing", killing, ResourceVersion.ZERO))),
        Map.of());
    assertThat(headline().shown())
        .extracting(Problem::reason)
        .containsExactly(Reason.LIVENESS_PROBE_FAILED);
  }

  @Test
  void pastLossHidesNoNewProblem() {
    headline();
    cluster.operatorState(
        cluster
            .operatorState()
            .withPossibleDataLoss(
                Optional.of(
                    new PossibleDataLoss(
                        List.of("test"),
                        List.of(POD),
                        cluster.now().minus(Duration.ofHours(2)),
                        PossibleDataLoss.Kind.STORAGE_LOST))));
    assertThat(headline().state()).isEqualTo(State.DEGRADED);

    cluster.pod(POD).server(ServerContainerState.ENDED).failing(exit("OOMKilled", 137, ""));

    assertThat(headline().shown()).extracting(Problem::reason).containsExactly(Reason.OOM_KILLED);
    assertThat(Headline.of(cluster.status()).others(cluster.status()))
        .extracting(Problem::reason)
        .contains(Reason.RECORDS_MAY_BE_LOST);
  }

  @Test
  void recordCountFollowsTheServersInSteps() {
    assertThat(Stream.of("1000", "1050", "500").map(this::recordsWith))
        .containsExactly(3000L, 3000L, 1500L);
  }

  private long recordsWith(String perNode) {
    cluster
        .podNames()
        .forEach(pod -> cluster.pod(pod).responses().set("namespace/test/master_objects", perNode));
    headline();
    return cluster.status().namespaces().firstEntry().getValue().records();
  }

  @Test
  void recordsAreAvailableAgainWhileTheReturnedNodesMigrate() {
    headline();
    List<TestCluster.Pod> pods = List.of(cluster.pod(POD), cluster.pod("demo-0-2"));
    pods.forEach(pod -> pod.server(ServerContainerState.UNKNOWN));
    assertThat(headline().state()).isEqualTo(State.FAILED);

    pods.forEach(pod -> pod.server(ServerContainerState.READY));
    cluster.pod(POD).responses().set("statistics/migrate_partitions_remaining", "90");

    assertThat(headline().state()).isEqualTo(State.UPDATING);
    assertThat(cluster.status().problem(Reason.NODES_LOST)).isPresent();
  }

  @ParameterizedTest
  @EnumSource(Reason.class)
  void everyReasonHasASafeActionAndNamesTheCostOfItsLastResorts(Reason reason) {
    Advice advice = reason.documentation();
    assertThat(advice.text()).isNotBlank().doesNotContainPattern(SafeAdvice.DESTRUCTIVE);
    assertThat(advice.lastResorts()).noneMatch(one -> one.cost().isBlank());
  }

  @ParameterizedTest
  @EnumSource(FailureReason.class)
  void everyFailureHasSafeAdvice(FailureReason reason) {
    assertThat(reason.advice() + reason.clusterAdvice().text())
        .doesNotContainPattern(SafeAdvice.DESTRUCTIVE);
  }

  @Test
  void serversThatFormNoClusterPointToTheNetworkUntilTheyDo() {
    cluster.without(POD).reporting("statistics/migrate_allowed", "false");
    headline();
    assertThat(cluster.status().problem(Reason.CLUSTER_NOT_FORMING)).isEmpty();

    assertThat(headline().brief(Optional.empty())).contains("demo-0-0, demo-0-2", "network");
    cluster.forgetReadings();
    assertThat(headline().advice().orElseThrow().text()).contains("MTU");

    cluster.reporting("statistics/migrate_allowed", "true");
    assertThat(headline().text()).doesNotContain("network");
  }

  @ParameterizedTest
  @CsvSource({
    "statistics/cluster_key, ABC",
    "service/min-cluster-size, 4",
    "statistics/cluster_duplicate_nodes, A1",
    "namespace/test/replication-factor, 3"
  })
  void networkIsNotBlamedIfTheServerShowsProgressOrAnotherCause(String fact, String value) {
    cluster.pod(POD).responses().set("statistics/migrate_allowed", "false");
    headline();
    cluster.pod(POD).responses().set(fact, value);
    assertThat(headline().text()).doesNotContain("network");
  }

  @Test
  void survivorsAreNotCalledSplitWhileThereIsNoCluster() {
    headline();
    cluster.pod(POD).joining();
    cluster
        .reporting("statistics/cluster_size", "0")
        .reporting("statistics/migrate_allowed", "false");
    assertThat(headline().message()).contains(POD);
    assertThat(cluster.status().problem(Reason.MEMBER_SPLIT)).isEmpty();
  }

  @Test
  void killLeavesTheHeadlineOnceTheServerRespondsAgain() {
    headline();
    cluster.pod(POD).failing(exit("Error", 137, "")).joining();
    assertThat(headline().text()).contains(POD, "rejoining").doesNotContain("Killed");
  }
}
