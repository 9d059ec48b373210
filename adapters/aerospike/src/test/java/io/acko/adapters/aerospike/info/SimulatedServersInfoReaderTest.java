package io.acko.adapters.aerospike.info;

import org.junit.jupiter.api.Tag;

@Tag("full")
class SimulatedServersInfoReaderTest extends InfoProtocolReaderContract {
  @Override
  ThreeNodeCluster start() {
    return WireServers.three();
  }
}
