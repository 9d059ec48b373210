package io.acko.adapters.testkit.body;

class VirtualStaleViewTest extends StaleViewContract {
  @Override
  Body body(long seed) {
    return new VirtualBody(seed);
  }
}
