package io.acko.adapters.testkit.body;

class TcpReportTest extends ReportContract {
  @Override
  Body body(long seed) {
    return new TcpBody(seed);
  }
}
