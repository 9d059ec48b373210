package com.example;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.acko.adapters.simulation.api.SimulatedCluster;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.application.port.runtime.ReconcileListener;
import org.junit.jupiter.api.Test;

@SimulationTest
class ListenerTest {
  final SimulatedCluster cluster = SimulatedCluster.fromResource("/cluster.yaml");

  @Test
  void noReconcileHasAnInternalError() {
    var reports = new Reports();
    cluster.with(binder -> binder.bind(ReconcileListener.class).toInstance(reports)).start();

    assertFalse(reports.all.isEmpty());
    reports.all.forEach(report -> assertFalse(report.isInternalError(), report.earlyEndReason()));
  }
}
