package io.acko.adapters.simulation.aerospike;

import io.acko.adapters.contracts.AerospikeInfoReaderContract;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.domain.observation.AerospikeEndpoint;
import java.util.List;

/** Runs the port contract against the simulated servers. */
class SimulatedAerospikeTest extends AerospikeInfoReaderContract {
  private final ThreePods pods = new ThreePods();

  @Override
  protected AerospikeInfoReader probe() {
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
}
