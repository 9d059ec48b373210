package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
    cluster.setImage("aerospike:ce-8.1.2.5").advance(Duration.ofMinutes(3));
    cluster.pods().forEach(pod -> assertEquals("aerospike:ce-8.1.2.4", pod.image()));

    firewall.blockedPod = "";
    cluster.awaitReady().pods().forEach(pod -> assertEquals("aerospike:ce-8.1.2.5", pod.image()));
  }
}
