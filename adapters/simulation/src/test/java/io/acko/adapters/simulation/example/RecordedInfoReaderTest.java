package io.acko.adapters.simulation.example;

import io.acko.adapters.contracts.AerospikeInfoReaderContract;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.domain.observation.AerospikeEndpoint;
import java.util.List;

class RecordedInfoReaderTest extends AerospikeInfoReaderContract {
  private final RecordedCluster cluster = new RecordedCluster();
  private Recording recording = cluster.recording();

  @Override
  protected AerospikeInfoReader probe() {
    return new RecordedInfoReader(recording);
  }

  @Override
  protected List<AerospikeEndpoint> threeServers() {
    return cluster.servers();
  }

  @Override
  protected void mute(AerospikeEndpoint server) {
    recording = recording.without(server.pod());
  }

  @Override
  protected AerospikeEndpoint closedPort() {
    return new AerospikeEndpoint("missing", "10.255.255.1", 3000);
  }
}
