package io.acko.adapters.aerospike.info;

import io.acko.adapters.contracts.AerospikeCommanderContract;
import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.domain.observation.AerospikeEndpoint;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Runs the commander contract over the info protocol. */
abstract class InfoProtocolCommanderContract extends AerospikeCommanderContract {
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
  protected AerospikeCommander control() {
    return new InfoProtocolCommander();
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
