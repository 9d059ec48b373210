package io.acko.domain.state.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.AgentPort;
import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.AgentWait;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The status quotes a pod's agent, and guesses only if there is none. */
class AgentWaitsTest {
  private static final String POD = "demo-0-1";
  private static final AgentWait NO_DNS = AgentWait.forPeers("DNS does not resolve " + POD);

  private final TestCluster cluster = TestCluster.stable(Clusters.spec(3));

  private ObservedCluster with(
      ServerContainerState container, AgentState.Server server, Optional<AgentWait> wait) {
    cluster.pod(POD).on("node-1").server(container).unreachable();
    return cluster
        .observed()
        .withAgents(Map.of(POD, new AgentState(POD, server, wait, new TreeMap<>())));
  }

  @Test
  void eachAgentIsAskedUnlessItsPodIsTerminating() {
    cluster.podNames().stream()
        .filter(pod -> !pod.equals(POD))
        .forEach(pod -> cluster.pod(pod).terminating());

    assertThat(AgentPort.toQuery(cluster.observed()))
        .extracting(agent -> agent.pod() + ":" + agent.port())
        .containsExactly(POD + ":13009");
  }

  @ParameterizedTest
  @CsvSource({"3000, 13009", "3100, 13109", "25000, 14991"})
  void portOnTheHostNetworkFollowsTheServicePort(int service, int agent) {
    String edit =
        "{podSpec: {hostNetwork: true}, aerospikeConfig: {network: {service: {port: %d}}}}";
    JsonObject spec = Clusters.specDocument(3).overlaidBy(Doc.of(edit.formatted(service)));

    assertThat(AgentPort.of(ClusterSpec.read(spec), Rack.IMPLICIT)).isEqualTo(agent);
  }

  @Test
  void waitInAnInitContainerIsQuotedAndBecomesAProblemAfterAMinute() {
    PendingPods pods =
        new PendingPods(
            with(ServerContainerState.ABSENT, AgentState.Server.NOT_STARTED, Optional.of(NO_DNS)));

    assertThat(pods.progress()).containsExactly(POD + " " + NO_DNS.text());
    assertThat(pods.problems(Clusters.NOON.plus(PendingPods.NORMAL_WAIT))).isEmpty();
    assertThat(pods.problems(Clusters.NOON.plus(Duration.ofMinutes(2))))
        .extracting(Problem::message)
        .containsExactly(POD + ": the pod " + NO_DNS.text());
  }

  @Test
  void podThatLoadsItsRecordsIsNotSaidToWait() {
    PendingPods pods =
        new PendingPods(
            with(ServerContainerState.RUNNING, AgentState.Server.STARTING, Optional.empty()));

    assertThat(pods.progress()).containsExactly(POD + " is starting its server or loading data");
  }
}
