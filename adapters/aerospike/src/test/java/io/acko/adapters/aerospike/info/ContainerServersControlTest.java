package io.acko.adapters.aerospike.info;

import org.junit.jupiter.api.Tag;

@Tag("integration")
class ContainerServersControlTest extends TrioControlContract {
  @Override
  ServerTrio start() {
    return ContainerServers.start();
  }
}
