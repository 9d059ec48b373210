package io.acko.adapters.aerospike.info;

class SimulatedServersProbeTest extends TrioProbeContract {
  @Override
  ServerTrio start() {
    return WireServers.three();
  }
}
