package io.acko.adapters.aerospike.info;

import org.junit.jupiter.api.Tag;

/** Containers of the official image are commanded by the contract of the port. */
@Tag("integration")
class ContainerServersControlTest extends TrioControlContract {
  @Override
  ServerTrio start() {
    return ContainerServers.start();
  }
}
