package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the operator publishes and reports about a server that looks for its peers. */
class PeerWaitTest {
  private static final String POD = "demo-0-2";
  private static final String NO_MINIMUM = "{aerospikeConfig: {service: {min-cluster-size: 1}}}";

  private final TestCluster cluster = TestCluster.stable(3);

  @ParameterizedTest
  @CsvSource({"ABSENT, aerospike-init", "RUNNING, aerospike-server"})
  void statusNamesTheWaitOnceTheServerIsOverdue(ServerContainerState state, String container) {
    cluster.pod(POD).restartContainer().server(state).unreachable();
    cluster.reconcile();
    assertThat(pending(cluster)).isEmpty();

    cluster.later(Duration.ofMinutes(2)).reconcile();

    Problem problem = pending(cluster).orElseThrow();
    assertThat(problem.message()).contains(POD, "heartbeat port of another pod");
    assertThat(problem.advice().text()).contains("DNS", container);
    assertThat(cluster.observed().configMapEntry(0, StartupFiles.MIN_CLUSTER_SIZE))
        .as("this entry would end the wait")
        .isEmpty();
  }

  @Test
  void serverThatMayBeLoadingRecordsIsNoProblem() {
    TestCluster stored = TestCluster.stable(Clusters.persistent(3), 1).withPvcs();
    stored.pod(POD).server(ServerContainerState.RUNNING).unreachable();

    stored.later(Duration.ofMinutes(2)).reconcile();

    assertThat(stored.observed().configMapEntry(0, StartupFiles.MIN_CLUSTER_SIZE)).isEmpty();
    assertThat(pending(stored)).isEmpty();
  }

  @ParameterizedTest(name = "paused: {0}")
  @ValueSource(booleans = {false, true})
  void podOnALostKubernetesNodeIsListedUntilItReturns(boolean paused) {
    cluster.reconcile();
    cluster.withUnappliedSpec(edited("{paused: %b}".formatted(paused)));
    cluster.pod(POD).server(ServerContainerState.UNKNOWN).unreachable();
    cluster.reconcile();
    assertThat(cluster.observed().configMapEntry(0, StartupFiles.LOST_PODS)).contains(POD + "\n");

    cluster.pod(POD).server(ServerContainerState.RUNNING);
    cluster.reconcile();
    assertThat(cluster.observed().configMapEntry(0, StartupFiles.LOST_PODS)).isEmpty();
  }

  @Test
  void clusterWithACalculatedMinimumListsNoLostPod() {
    TestCluster stored = TestCluster.stable(Clusters.persistent(3)).withPvcs();
    stored.pod(POD).server(ServerContainerState.UNKNOWN).unreachable();

    stored.reconcile();

    assertThat(stored.observed().configMapEntry(0, StartupFiles.MIN_CLUSTER_SIZE)).isPresent();
    assertThat(stored.observed().configMapEntry(0, StartupFiles.LOST_PODS)).isEmpty();
  }

  @Test
  void calculatedMinimumOfOneDoesNotEndTheWait() {
    TestCluster pair = TestCluster.stable(Clusters.persistent(2)).withPvcs();
    pair.pod("demo-0-1").server(ServerContainerState.UNKNOWN).unreachable();

    pair.reconcile();

    assertThat(pair.observed().configMapEntry(0, StartupFiles.MIN_CLUSTER_SIZE)).contains("1");
    assertThat(StartupFiles.looksForPeers(pair.observed().configMapData(0))).isTrue();
    assertThat(pair.observed().configMapEntry(0, StartupFiles.LOST_PODS)).contains("demo-0-1\n");
  }

  @ParameterizedTest(name = "paused: {0}")
  @ValueSource(booleans = {false, true})
  void valueInTheSpecEndsTheWait(boolean paused) {
    cluster.reconcile();
    cluster.pod(POD).server(ServerContainerState.ABSENT).unreachable();
    cluster.withUnappliedSpec(
        PersistentClusters.edited(edited("{paused: %b}".formatted(paused)), NO_MINIMUM));

    cluster.later(Duration.ofMinutes(2)).reconcile();
    cluster.reconcile();

    assertThat(cluster.observed().configMapEntry(0, StartupFiles.MIN_CLUSTER_SIZE)).contains("1");
    assertThat(pending(cluster)).isEmpty();
  }

  private ClusterSpec edited(String patch) {
    return PersistentClusters.edited(cluster.spec(), patch);
  }

  private static Optional<Problem> pending(TestCluster cluster) {
    return cluster.status().problem(Reason.POD_PENDING);
  }
}
