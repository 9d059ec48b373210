package io.acko.adapters.aerospike.info;

import org.junit.jupiter.api.Tag;

@Tag("full")
class ContainerServersCommanderTest extends InfoProtocolCommanderContract {
  @Override
  ThreeNodeCluster start() {
    return ContainerServers.start();
  }
}
