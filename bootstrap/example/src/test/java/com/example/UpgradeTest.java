package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.acko.adapters.simulation.api.SimulatedCluster;
import io.acko.adapters.simulation.api.SimulationTest;
import org.junit.jupiter.api.Test;

@SimulationTest
class UpgradeTest {
  final SimulatedCluster cluster = SimulatedCluster.fromResource("/cluster.yaml");

  @Test
  void upgradeLosesNoRecord() {
    cluster.start().fill(0.3).writeRecords(100).startTraffic();

    cluster.setImage("aerospike:ce-8.1.2.5").awaitReady();

    cluster.pods().forEach(pod -> assertEquals("aerospike:ce-8.1.2.5", pod.image()));
    assertEquals(0, cluster.records().lost());
  }
}
