package io.acko.adapters.aerospike.info;

import org.junit.jupiter.api.Tag;

@Tag("integration")
class ProgramServersControlTest extends TrioControlContract {
  @Override
  ServerTrio start() {
    return ProgramServers.start();
  }
}
