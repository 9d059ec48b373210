package io.acko.domain.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.failure.LastResort;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.topology.HibernationProgress;
import io.acko.domain.status.HibernationState;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitingServersTest {
  private static final String FIRST = "demo-0-0";
  private static final String SECOND = "demo-0-1";
  private static final String THIRD = "demo-0-2";

  private final TestCluster cluster = TestCluster.stable(Clusters.persistent(3)).withPvcs();

  @Test
  void serverThatHasBeenAMemberOrStillLoadsIsNotWaiting() {
    cluster.reconcile();
    cluster.pod(FIRST).waitingSilently();
    cluster.pod(SECOND).timingOut().server(ServerContainerState.RUNNING);
    cluster.pod(THIRD).waitingSilently().unreachable();

    assertThat(cluster.podNames())
        .filteredOn(pod -> WaitingServers.isWaiting(cluster.observed(), pod))
        .containsExactly(FIRST);
  }

  @Test
  void silentServerThatTheOthersCountAsAMemberIsNotWaiting() {
    cluster.reconcile();
    cluster.pod(FIRST).waitingSilently();
    assertThat(WaitingServers.isWaiting(cluster.observed(), FIRST)).isFalse();

    cluster.reporting("statistics/cluster_size", "2");

    assertThat(WaitingServers.isWaiting(cluster.observed(), FIRST)).isTrue();
  }

  @Test
  void outageIsReportedAlthoughNoServerResponds() {
    leaveOneWaitingServer();

    Problem outage = problem(Reason.CLUSTER_INCOMPLETE).orElseThrow();

    assertThat(outage.message()).endsWith("It waits for 1 of these pods: demo-0-1, demo-0-2");
    assertThat(outage.advice().lastResorts())
        .extracting(LastResort::step)
        .last()
        .asString()
        .contains("set min-cluster-size to 1", "loads its records again");
    assertThat(problem(Reason.MEMBER_UNREACHABLE)).isEmpty();
  }

  @Test
  void wayOutOfAnOutageDeletesAnOlderPod() {
    cluster.pod(FIRST).createdByAcko();
    leaveOneWaitingServer();

    assertThat(problem(Reason.CLUSTER_INCOMPLETE).orElseThrow().advice().lastResorts())
        .extracting(LastResort::step)
        .last()
        .asString()
        .endsWith("delete these older pods, whose servers accept no new value: demo-0-0");
  }

  @Test
  void waitingPodIsRefreshedOnlyWhenItsConfigMapChanges() {
    leaveOneWaitingServer();
    cluster.reconcile();
    assertThat(refreshedPods()).isEmpty();

    cluster.withUnappliedSpec(
        ClusterSpec.read(
            cluster
                .spec()
                .document()
                .overlaidBy(Doc.of("{aerospikeConfig: {service: {min-cluster-size: 1}}}"))));

    assertThat(refreshedPods()).containsExactly(FIRST);
  }

  private List<String> refreshedPods() {
    return cluster.reconcile().plan().steps().stream()
        .filter(
            step ->
                step instanceof WriteStep.Annotate one
                    && one.annotation().equals(ObjectNames.CONFIG_MAP_REFRESH))
        .map(step -> step.target().name())
        .toList();
  }

  @Test
  void enoughServersGetTimeToJoinBeforeTheyAreReported() {
    cluster.reconcile();
    cluster.podNames().forEach(pod -> cluster.pod(pod).waitingSilently());
    assertThat(problem(Reason.CLUSTER_INCOMPLETE)).isEmpty();

    cluster.later(ServiceState.TIME_TO_JOIN.plusSeconds(1));

    assertThat(problem(Reason.CLUSTER_INCOMPLETE).orElseThrow().message())
        .contains("Enough servers run");
  }

  @Test
  void crashingNewPodDoesNotKeepEnoughMembersWaiting() {
    cluster.reconcile();
    cluster.addPod("demo-0-3", 0, "0").down("Error");
    cluster.without(THIRD).replicas("demo-0", 4);
    cluster.pod(FIRST).waitingSilently();
    cluster.pod(SECOND).waitingSilently();

    assertThat(MinClusterSize.of(cluster.safety()).size()).isEqualTo(2);
  }

  @Test
  void serverThatCannotJoinAServingClusterIsReported() {
    cluster.reconcile();
    cluster.pod(FIRST).waitingSilently();
    cluster.reporting("statistics/cluster_size", "2");
    assertThat(problem(Reason.CLUSTER_NOT_FORMING)).isEmpty();

    cluster.later(Duration.ofMinutes(1));

    assertThat(problem(Reason.CLUSTER_NOT_FORMING).orElseThrow().subject()).isEqualTo(FIRST);
  }

  @Test
  void resumeAwaitsOnlyThePodWhoseServerDoesNotWait() {
    cluster.reconcile();
    HibernationState hibernation =
        new HibernationState(
            new TreeMap<>(),
            cluster.operatorState().disruption().lastStable().orElseThrow().pods(),
            cluster.now());
    cluster.without(THIRD).pod(FIRST).waitingSilently();
    cluster.pod(SECOND).waitingSilently();

    assertThat(HibernationProgress.awaited(cluster.observed(), hibernation)).containsExactly(THIRD);
  }

  @ParameterizedTest
  @CsvSource({"8.2.0.0, true, true", "8.1.2.5, true, false", "8.2.0.0, false, false"})
  void onlyAnOlderPodWithASilentVersionGetsTheWarning(
      String build, boolean isOlder, boolean warns) {
    cluster.reporting("build", build);
    if (isOlder) {
      cluster.pod(SECOND).createdByAcko();
    }

    assertThat(problem(Reason.PROBES_END_WAITING_SERVER).map(Problem::message).stream())
        .hasSize(warns ? 1 : 0)
        .allMatch(message -> message.endsWith(": " + SECOND));
    assertThat(cluster.safety().revisions().outdated()).isEmpty();
  }

  private void leaveOneWaitingServer() {
    cluster.reconcile();
    cluster.without(SECOND).without(THIRD).pod(FIRST).waitingSilently();
  }

  private Optional<Problem> problem(Reason reason) {
    cluster.reconcile();
    return cluster.status().problem(reason);
  }
}
