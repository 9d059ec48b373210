package io.acko.adapters.aerospike.info;

class SimulatedServersInfoReaderTest extends InfoProtocolReaderContract {
  @Override
  ThreeNodeCluster start() {
    return WireServers.three();
  }
}
