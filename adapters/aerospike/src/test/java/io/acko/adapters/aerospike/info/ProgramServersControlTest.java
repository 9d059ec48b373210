package io.acko.adapters.aerospike.info;

import org.junit.jupiter.api.Tag;

/** Processes of a real server are commanded by the contract of the port. */
@Tag("integration")
class ProgramServersControlTest extends TrioControlContract {
  @Override
  ServerTrio start() {
    return ProgramServers.start();
  }
}
