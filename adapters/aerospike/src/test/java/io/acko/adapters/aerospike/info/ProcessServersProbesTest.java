package io.acko.adapters.aerospike.info;

import org.junit.jupiter.api.Tag;

@Tag("full")
class ProcessServersProbesTest extends ServerProbesContract<ProcessServers> {
  @Override
  ProcessServers start() {
    return ProcessServers.start();
  }

  @Override
  void loseLastNode(ProcessServers cluster) {
    cluster.mute(cluster.addresses().getLast());
  }
}
