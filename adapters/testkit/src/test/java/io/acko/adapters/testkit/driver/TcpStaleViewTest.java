package io.acko.adapters.testkit.driver;

class TcpStaleViewTest extends StaleViewContract {
  @Override
  ClusterDriver body(long seed) {
    return new TcpClusterDriver(seed);
  }
}
