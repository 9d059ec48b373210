package io.acko.adapters.testkit.body;

class VirtualReportTest extends ReportContract {
  @Override
  ClusterDriver body(long seed) {
    return new VirtualClusterDriver(seed);
  }
}
