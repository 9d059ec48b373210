package io.acko.adapters.aerospike.info;

import org.junit.jupiter.api.Tag;

@Tag("integration")
class ProgramServersProbeTest extends TrioProbeContract {
  @Override
  ServerTrio start() {
    return ProgramServers.start();
  }
}
