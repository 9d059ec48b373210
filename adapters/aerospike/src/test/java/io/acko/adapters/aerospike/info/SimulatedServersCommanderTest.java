package io.acko.adapters.aerospike.info;

import org.junit.jupiter.api.Tag;

@Tag("full")
class SimulatedServersCommanderTest extends InfoProtocolCommanderContract {
  @Override
  ThreeNodeCluster start() {
    return WireServers.three();
  }
}
