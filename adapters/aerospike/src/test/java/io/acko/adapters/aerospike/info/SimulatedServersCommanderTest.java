package io.acko.adapters.aerospike.info;

class SimulatedServersCommanderTest extends InfoProtocolCommanderContract {
  @Override
  ThreeNodeCluster start() {
    return WireServers.three();
  }
}
