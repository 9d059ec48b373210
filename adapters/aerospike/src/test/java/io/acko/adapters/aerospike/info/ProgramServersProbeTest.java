package io.acko.adapters.aerospike.info;

import org.junit.jupiter.api.Tag;

/** Processes of a real server are observed by the contract of the port. */
@Tag("integration")
class ProgramServersProbeTest extends TrioProbeContract {
  @Override
  ServerTrio start() {
    return ProgramServers.start();
  }
}
