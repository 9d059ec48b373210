package io.acko.adapters.testkit.driver;

import org.junit.jupiter.api.Tag;

@Tag("full")
class TcpStaleViewTest extends StaleViewContract {
  @Override
  ClusterDriver body(long seed) {
    return new TcpClusterDriver(seed);
  }
}
