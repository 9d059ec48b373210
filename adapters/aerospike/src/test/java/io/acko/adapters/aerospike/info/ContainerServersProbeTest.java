package io.acko.adapters.aerospike.info;

import org.junit.jupiter.api.Tag;

/** Containers of the official image are observed by the contract of the port. */
@Tag("integration")
class ContainerServersProbeTest extends TrioProbeContract {
  @Override
  ServerTrio start() {
    return ContainerServers.start();
  }
}
