package io.acko.adapters.testkit.body;

class VirtualClusterDriverTest extends ClusterDriverContract {
  @Override
  ClusterDriver body(long seed) {
    return new VirtualClusterDriver(seed);
  }
}
