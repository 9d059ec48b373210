package io.acko.adapters.testkit.driver;

class VirtualClusterDriverTest extends ClusterDriverContract {
  @Override
  ClusterDriver body(long seed) {
    return new VirtualClusterDriver(seed);
  }
}
