package io.acko.adapters.aerospike.info;

import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.application.port.runtime.AerospikeCommanderContract;
import io.acko.domain.observation.AerospikeEndpoint;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** The info protocol keeps the contract of the control on some kind of servers. */
abstract class TrioControlContract extends AerospikeCommanderContract {
  private ServerTrio servers;

  /** Starts the servers, or skips the test where there are none of the kind. */
  abstract ServerTrio start();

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
  protected AerospikeEndpoint nobody() {
    return Loopback.nobody();
  }

  @Override
  protected Duration within() {
    return servers.patience();
  }
}
