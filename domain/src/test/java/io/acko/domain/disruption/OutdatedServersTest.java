package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.RestartReason;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the restart of a server that still runs after the cluster has recovered without it. */
class OutdatedServersTest {
  private static final String POD = "demo-0-1";
  private static final String MINIMUM = "service/min-cluster-size";

  private final TestCluster cluster = PersistentClusters.stable(3, 2);

  @BeforeEach
  void cutOffOneServer() {
    cluster.reporting(MINIMUM, "2").reconcile();
    cluster.pod(POD).server(ServerContainerState.RUNNING);
    cluster.joined("B1").reporting("cluster-stable", "ERROR:7:cluster not specified size");
    cluster.reporting(MINIMUM, "2").pod(POD).timingOut().server(ServerContainerState.READY);
  }

  @Test
  void isRestartedOnceTheOthersHaveRecovered() {
    cluster.reporting(PersistentClusters.MIGRATIONS, "7");
    assertThat(restartIsRecorded()).isFalse();

    cluster.reporting(PersistentClusters.MIGRATIONS, "0");
    assertThat(restartIsRecorded()).isTrue();
  }

  @Test
  void nextServerOfThePodIsNotRestarted() {
    cluster.pod(POD).restartContainer().server(ServerContainerState.RUNNING).timingOut();

    assertThat(restartIsRecorded()).isFalse();
  }

  @Test
  void podWhosePortIsClosedIsNotRestarted() {
    cluster.pod(POD).unreachable();

    assertThat(restartIsRecorded()).isFalse();
  }

  @Test
  void isNotRestartedWhileAnotherServerIsUnknown() {
    cluster.withHistoryUpdated().pod("demo-0-2").timingOut();

    assertThat(restartIsRecorded()).isFalse();
    assertThat(cluster.status().problems()).noneMatch(one -> one.message().contains("Replacement"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{lifecycle: {onPlannedRestart: Keep}}",
        "{aerospikeConfig: {service: {min-cluster-size: 1}}}"
      })
  void isNotRestartedIfItsPodWouldKeepTheRecords(String edit) {
    cluster.withSpec(PersistentClusters.edited(cluster.spec(), edit));

    assertThat(restartIsRecorded()).isFalse();
  }

  private boolean restartIsRecorded() {
    for (int round = 0; round < 3; round++) {
      cluster.reconcile();
    }
    return cluster.operatorState().journal().entries().stream()
        .map(Disruption::type)
        .anyMatch(new DisruptionType.Repair(RestartReason.SERVER_OUTDATED)::equals);
  }
}
