package io.acko.adapters.testkit.body;

class TcpStaleViewTest extends StaleViewContract {
  @Override
  Body body(long seed) {
    return new TcpBody(seed);
  }
}
