package io.acko.adapters.testkit.body;

class TcpReportTest extends ReportContract {
  @Override
  ClusterDriver body(long seed) {
    return new TcpClusterDriver(seed);
  }
}
