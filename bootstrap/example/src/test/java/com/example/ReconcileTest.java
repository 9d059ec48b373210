package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.acko.adapters.simulation.api.SimulatedCluster;
import io.acko.adapters.simulation.api.SimulationTest;
import java.util.List;
import org.junit.jupiter.api.Test;

@SimulationTest
class ReconcileTest {
  final SimulatedCluster cluster = SimulatedCluster.fromResource("/cluster.yaml");

  @Test
  void forcedRetryClosesTheBreaker() {
    cluster.start().failApiWrites(500, "StatefulSet").setSize(4);
    cluster.await(() -> cluster.breaker().open()).restoreApi();
    assertEquals(List.of(), cluster.reconcile().report().steps());

    var steps = cluster.forceRetry().reconcile().report().steps();

    assertFalse(steps.isEmpty());
    steps.forEach(step -> assertTrue(step.outcome().succeeded()));
    assertFalse(cluster.awaitReady().breaker().open());
  }
}
