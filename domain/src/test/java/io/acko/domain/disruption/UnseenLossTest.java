package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.tracking.DisruptionStateTracker;
import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.LostPartitions;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.PossibleDataLoss;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The operator reports the partitions that an agent has seen vanish, once. */
class UnseenLossTest {
  private static final String POD = "demo-0-0";
  private static final Duration UPTIME = Duration.ofHours(5);

  private final TestCluster cluster = TestCluster.stable(Clusters.persistent(3));

  private Optional<PossibleDataLoss> reportOf(String clusterKey, Duration age) {
    return reportOf(clusterKey, /* sizeBefore= */ 5, age);
  }

  private Optional<PossibleDataLoss> reportOf(String clusterKey, int sizeBefore, Duration age) {
    cluster.joined("C0C").reporting("statistics/uptime", String.valueOf(UPTIME.toSeconds()));
    LostPartitions loss = new LostPartitions(clusterKey, sizeBefore, UPTIME.minus(age));
    AgentState agent =
        new AgentState(
            POD,
            AgentState.Server.STARTED,
            Optional.empty(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(Map.of("test", loss)));
    Map<String, AgentState> agents =
        Map.of(POD, AgentState.parse(POD, agent.response()).orElseThrow());
    return DisruptionStateTracker.update(cluster.observed().withAgents(agents), cluster.now())
        .operatorState()
        .possibleDataLoss();
  }

  @Test
  void lossSinceTheLastStableClusterIsReported() {
    assertThat(reportOf("B0B", Duration.ofSeconds(20)).map(PossibleDataLoss::namespaces))
        .contains(List.of("test"));
  }

  @Test
  void lossThatTheOperatorHasJudgedIsNotReportedAgain() {
    assertThat(reportOf("B0B", Duration.ofHours(2))).isEmpty();
    assertThat(reportOf(TestCluster.KEY, Duration.ofSeconds(20))).isEmpty();
  }

  @Test
  void splitInWhichAllServersHaveRunOnIsNoLoss() {
    assertThat(reportOf("B0B", /* sizeBefore= */ 3, Duration.ofSeconds(20))).isEmpty();
  }

  @Test
  void lossOfACacheIsNotReported() {
    cluster.withSpec(
        ClusterSpec.read(
            cluster
                .spec()
                .document()
                .overlaidBy(Doc.of("{lifecycle: {cacheNamespaces: [test]}}"))));

    assertThat(reportOf("B0B", Duration.ofSeconds(20))).isEmpty();
  }

  @Test
  void acceptedLossIsNotReported() {
    cluster.allowDataLoss("test");

    assertThat(reportOf("B0B", Duration.ofSeconds(20))).isEmpty();
  }
}
