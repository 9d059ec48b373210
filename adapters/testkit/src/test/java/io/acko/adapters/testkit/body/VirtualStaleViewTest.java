package io.acko.adapters.testkit.body;

class VirtualStaleViewTest extends StaleViewContract {
  @Override
  ClusterDriver body(long seed) {
    return new VirtualClusterDriver(seed);
  }
}
