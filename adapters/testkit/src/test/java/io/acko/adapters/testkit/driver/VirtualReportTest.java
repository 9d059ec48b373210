package io.acko.adapters.testkit.driver;

class VirtualReportTest extends ReportContract {
  @Override
  ClusterDriver body(long seed) {
    return new VirtualClusterDriver(seed);
  }
}
