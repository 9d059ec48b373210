package io.acko.adapters.testkit.body;

class TcpStaleViewTest extends StaleViewContract {
  @Override
  ClusterDriver body(long seed) {
    return new TcpClusterDriver(seed);
  }
}
