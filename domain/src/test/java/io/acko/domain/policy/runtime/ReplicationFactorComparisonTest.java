package io.acko.domain.policy.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicationFactorComparisonTest {
  private static final String POD = "demo-0-1";

  @ParameterizedTest
  @CsvSource({"NOT_STARTED, 0", "STARTING, 1", "STARTED, 1"})
  void newFactorWaitsOnlyForAPodThatHasAServer(AgentState.Server server, int obstacles) {
    TestCluster cluster = TestCluster.stable(Clusters.spec(3));
    cluster.pod(POD).server(ServerContainerState.RUNNING).unreachable();
    AgentState agent = new AgentState(POD, server, Optional.empty(), new TreeMap<>());
    ObservedCluster observed = cluster.observed().withAgents(Map.of(POD, agent));

    ReplicationFactorComparison factors =
        new ReplicationFactorComparison(
            new ReconcileContext(observed, cluster.now()), ReplicationFactors.of(observed.spec()));

    assertThat(factors.unknown()).hasSize(obstacles);
  }
}
