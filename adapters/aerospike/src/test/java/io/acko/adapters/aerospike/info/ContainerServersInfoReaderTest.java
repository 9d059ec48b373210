package io.acko.adapters.aerospike.info;

import org.junit.jupiter.api.Tag;

@Tag("full")
class ContainerServersInfoReaderTest extends InfoProtocolReaderContract {
  @Override
  ThreeNodeCluster start() {
    return ContainerServers.start();
  }
}
