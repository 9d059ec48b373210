package io.acko.adapters.testkit.driver;

class TcpReportTest extends ReportContract {
  @Override
  ClusterDriver body(long seed) {
    return new TcpClusterDriver(seed);
  }
}
