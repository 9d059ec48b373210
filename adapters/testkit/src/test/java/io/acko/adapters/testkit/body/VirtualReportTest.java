package io.acko.adapters.testkit.body;

class VirtualReportTest extends ReportContract {
  @Override
  Body body(long seed) {
    return new VirtualBody(seed);
  }
}
