package io.acko.adapters.testkit.driver;

class TcpClusterDriverTest extends ClusterDriverContract {
  @Override
  ClusterDriver body(long seed) {
    return new TcpClusterDriver(seed);
  }
}
