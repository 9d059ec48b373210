package io.acko.adapters.testkit.driver;

class VirtualStaleViewTest extends StaleViewContract {
  @Override
  ClusterDriver body(long seed) {
    return new VirtualClusterDriver(seed);
  }
}
