package io.acko.adapters.testkit.body;

class TcpBodyTest extends BodyContract {
  @Override
  Body body(long seed) {
    return new TcpBody(seed);
  }
}
