package io.acko.adapters.aerospike.info;

import org.junit.jupiter.api.Tag;

@Tag("integration")
class ContainerServersProbeTest extends TrioProbeContract {
  @Override
  ServerTrio start() {
    return ContainerServers.start();
  }
}
