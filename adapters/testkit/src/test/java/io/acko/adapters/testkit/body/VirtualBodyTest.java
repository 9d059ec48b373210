package io.acko.adapters.testkit.body;

class VirtualBodyTest extends BodyContract {
  @Override
  Body body(long seed) {
    return new VirtualBody(seed);
  }
}
