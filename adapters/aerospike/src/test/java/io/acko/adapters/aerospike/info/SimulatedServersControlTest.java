package io.acko.adapters.aerospike.info;

class SimulatedServersControlTest extends TrioControlContract {
  @Override
  ServerTrio start() {
    return WireServers.three();
  }
}
