package io.acko.adapters.testkit.body;

class TcpClusterDriverTest extends ClusterDriverContract {
  @Override
  ClusterDriver body(long seed) {
    return new TcpClusterDriver(seed);
  }
}
