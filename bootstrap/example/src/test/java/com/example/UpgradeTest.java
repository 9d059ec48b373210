package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.acko.adapters.simulation.api.SimulatedCluster;
import io.acko.adapters.simulation.api.SimulationTest;
import org.junit.jupiter.api.Test;

@SimulationTest
class UpgradeTest {
  final SimulatedCluster cluster = SimulatedCluster.fromResource("/cluster.yaml");

  @Test
  void upgradeLosesNoRecord() {
    cluster.start().fill(0.3).writeRecords(100).startTraffic();

    cluster.setImage("docker.io/library/aerospike:ce-8.2.0.2").awaitReady();

    cluster.pods().forEach(pod -> assertTrue(pod.image().endsWith("ce-8.2.0.2")));
    assertEquals(0, cluster.records().lost());
  }
}
