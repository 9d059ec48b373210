package io.acko.adapters.aerospike.info;

import org.junit.jupiter.api.Tag;

@Tag("full")
class ProcessServersInfoReaderTest extends InfoProtocolReaderContract {
  @Override
  ThreeNodeCluster start() {
    return ProcessServers.start();
  }
}
