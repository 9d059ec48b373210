package io.acko.domain.policy.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.FakeInfoResponses;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.KillLoops;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An edit is being rolled out, while the servers are killed again and again. */
class KillLoopTest {
  private static final String POD = "demo-0-2";
  private static final String OTHER = "demo-0-1";

  private TestCluster cluster = edited(Clusters.persistent(3));

  private static TestCluster edited(ClusterSpec spec) {
    TestCluster cluster = TestCluster.stable(spec).withPvcs();
    cluster.status(cluster.status().withAppliedSpec(spec.document())).reconcile();
    return cluster.withSpec(TestCluster.changed(spec));
  }

  @Test
  void replacesAPodThatLoadsAlthoughTheOthersAreDownToo() {
    cluster.podNames().forEach(this::loading);

    assertThat(replaced()).containsExactly(POD);
  }

  @Test
  void replacesAPodThatWaitsForItsMinimum() {
    cluster.podNames().forEach(this::waiting);

    assertThat(replaced()).containsExactly(POD);
  }

  @Test
  void letsAPodLoadAfterASingleCrash() {
    cluster
        .podNames()
        .forEach(
            pod ->
                cluster
                    .pod(pod)
                    .restartContainer()
                    .server(ServerContainerState.RUNNING)
                    .unreachable());

    assertThat(replaced()).isEmpty();
  }

  @Test
  void replacesASilentServerOnlyIfItCannotHaveReachedItsMinimum() {
    cluster.podNames().forEach(pod -> loading(pod).timingOut());
    assertThat(replaced()).isEmpty();

    loading("demo-0-0");
    loading(OTHER);
    assertThat(replaced()).containsExactly(POD);
  }

  @Test
  void keepsASilentServerThatNeedsNoMinimum() {
    cluster = edited(TestCluster.spec(3));
    cluster.podNames().forEach(this::loading);
    cluster.pod(POD).timingOut();

    assertThat(KillLoops.isStartingAgain(cluster.safety(), POD)).isFalse();
    assertThat(KillLoops.isStartingAgain(cluster.safety(), OTHER)).isTrue();
  }

  @Test
  void keepsAnUnreachableServerThatTheOthersCountAsAMember() {
    loading(POD);
    cluster.reporting("statistics/cluster_size", "3");
    assertThat(KillLoops.isStartingAgain(cluster.safety(), POD)).isFalse();

    cluster.reporting("statistics/cluster_size", "2");
    assertThat(KillLoops.isStartingAgain(cluster.safety(), POD)).isTrue();
  }

  @Test
  void keepsAServerThatHasBeenAMemberSinceItsLastStart() {
    killedTwice(POD).server(ServerContainerState.READY);
    cluster.joined("B0B").withHistoryUpdated();

    cluster
        .podNames()
        .forEach(pod -> cluster.pod(pod).server(ServerContainerState.RUNNING).unreachable());

    assertThat(KillLoops.isStartingAgain(cluster.safety(), POD)).isFalse();
  }

  @Test
  void keepsAServerThatJoinsBeforeTheRepairIsConfirmed() {
    loading("demo-0-0").server(ServerContainerState.ABSENT).terminating();
    cluster.reporting("statistics/cluster_size", "1");
    waiting(POD);
    recordRepair();

    cluster.pod(POD).joining().responses().set("partition-generation", "1");

    assertThat(replaced()).isEmpty();
  }

  @Test
  void keepsTheOnlyCopyInAnEmptyDir() {
    cluster =
        edited(
            ClusterSpec.read(
                Clusters.persistent(3)
                    .document()
                    .with(
                        "storage",
                        Doc.of(
                            "{volumes: [{name: data, source: {emptyDir: {}}, aerospike: {path: /opt/aerospike/data}}]}"))));
    cluster.podNames().forEach(this::loading);

    assertThat(replaced()).isEmpty();
  }

  @Test
  void theRecordedPodStaysFirstWhenAnotherPodFails() {
    loading(OTHER);
    cluster.reporting("statistics/cluster_size", "1");
    recordRepair();

    cluster.pod(POD).down("OOMKilled");

    assertThat(RollingRestartPlan.of(cluster.safety()).nextRepair().orElseThrow().name())
        .isEqualTo(OTHER);
  }

  private TestCluster.Pod killedTwice(String pod) {
    return cluster.pod(pod).restartContainer().restartContainer();
  }

  private void recordRepair() {
    for (int i = 0; i < 3; i++) {
      assertThat(deletions()).isEmpty();
    }
    assertThat(cluster.operatorState().journal().recorded())
        .as("%s", cluster.status().problems())
        .isPresent();
  }

  private void waiting(String pod) {
    FakeInfoResponses responses = killedTwice(pod).waitingForOtherServers().responses();
    responses.set("statistics/cluster_size", "0");
    responses.set("statistics/cluster_key", "0");
  }

  private TestCluster.Pod loading(String pod) {
    return killedTwice(pod).server(ServerContainerState.RUNNING).unreachable();
  }

  /** Returns the first pods that are stopped within half a minute. */
  private List<String> replaced() {
    List<String> stopped = deletions();
    for (int i = 0; i < 5 && stopped.isEmpty(); i++) {
      cluster.later(Duration.ofSeconds(6));
      stopped = deletions();
    }
    return stopped;
  }

  private List<String> deletions() {
    return cluster.reconcile().plan().steps().stream()
        .filter(step -> step instanceof WriteStep.Delete || step.disrupts())
        .map(step -> step.target().name())
        .filter(cluster.podNames()::contains)
        .toList();
  }
}
