package com.example;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.acko.adapters.simulation.api.SimulatedCluster;
import io.acko.adapters.simulation.api.SimulationTest;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@SimulationTest
class FirewallTest {
  final SimulatedCluster cluster = SimulatedCluster.fromResource("/cluster.yaml");

  @Test
  void upgradeWaitsWhileAnAerospikeNodeIsUnknown() {
    var firewall = new Firewall();
    cluster.with(firewall).start();

    firewall.blockedPod = "shop-0-1";
    cluster.setImage("docker.io/library/aerospike:ce-8.2.0.2").advance(Duration.ofMinutes(3));
    cluster.pods().forEach(pod -> assertTrue(pod.image().endsWith("ce-8.1.2.5")));

    firewall.blockedPod = "";
    cluster.awaitReady().pods().forEach(pod -> assertTrue(pod.image().endsWith("ce-8.2.0.2")));
  }
}
