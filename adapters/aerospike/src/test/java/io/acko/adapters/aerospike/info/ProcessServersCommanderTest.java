package io.acko.adapters.aerospike.info;

import org.junit.jupiter.api.Tag;

@Tag("full")
class ProcessServersCommanderTest extends InfoProtocolCommanderContract {
  @Override
  ThreeNodeCluster start() {
    return ProcessServers.start();
  }
}
