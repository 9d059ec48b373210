package io.acko.adapters.aerospike.info;

import io.acko.adapters.contracts.AerospikeInfoReaderContract;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.domain.observation.AerospikeEndpoint;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Runs the info reader contract over the info protocol. */
abstract class InfoProtocolReaderContract extends AerospikeInfoReaderContract {
  private ThreeNodeCluster servers;

  /** Starts the nodes, or skips the test if they are unavailable. */
  abstract ThreeNodeCluster start();

  @BeforeEach
  void begin() {
    servers = start();
  }

  @AfterEach
  void end() {
    if (servers != null) {
      servers.close();
    }
  }

  @Override
  protected AerospikeInfoReader probe() {
    return new InfoProtocolReader();
  }

  @Override
  protected List<AerospikeEndpoint> threeServers() {
    return servers.addresses();
  }

  @Override
  protected void mute(AerospikeEndpoint server) {
    servers.mute(server);
  }

  @Override
  protected AerospikeEndpoint closedPort() {
    return Loopback.closedPort();
  }

  @Override
  protected Duration within() {
    return servers.timeout();
  }
}
