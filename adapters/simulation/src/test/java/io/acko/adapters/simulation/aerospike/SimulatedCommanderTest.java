package io.acko.adapters.simulation.aerospike;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.contracts.AerospikeCommanderContract;
import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ClusterStableResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the port contract against the simulated servers. */
class SimulatedCommanderTest extends AerospikeCommanderContract {
  private final ThreePods pods = new ThreePods();

  @Override
  protected AerospikeCommander control() {
    return pods.aerospike().nodes();
  }

  @Override
  protected List<AerospikeEndpoint> threeServers() {
    return pods.servers();
  }

  @Override
  protected void mute(AerospikeEndpoint server) {
    pods.mute(server);
  }

  @Override
  protected AerospikeEndpoint closedPort() {
    return ThreePods.none();
  }

  private List<ClusterStableResponse> stability() {
    return pods.aerospike().nodes().read(threeServers(), within()).values().stream()
        .map(reading -> reading.flatMap(node -> node.membership().stability()))
        .map(reading -> reading.known().orElseThrow())
        .distinct()
        .toList();
  }

  @Test
  void reclusterIsUnstableUntilNewKeyForms() {
    List<ClusterStableResponse> before = stability();
    assertThat(before).hasSize(1).hasOnlyElementsOfType(ClusterStableResponse.Stable.class);

    control().execute(threeServers(), new AdminCommand.Recluster(), within());
    assertThat(stability()).doesNotContainAnyElementsOf(before);

    pods.reconcileRun(Duration.ofSeconds(5));
    assertThat(stability())
        .hasSize(1)
        .hasOnlyElementsOfType(ClusterStableResponse.Stable.class)
        .doesNotContainAnyElementsOf(before);
  }
}
