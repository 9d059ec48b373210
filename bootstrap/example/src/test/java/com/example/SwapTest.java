package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.acko.adapters.simulation.api.SimulatedCluster;
import io.acko.adapters.simulation.api.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

@SimulationTest
class SwapTest {
  final SimulatedCluster cluster = SimulatedCluster.fromResource("/cluster.yaml");

  @Test
  void notifiesOfAnInvalidSpec() {
    var reasons = new ArrayList<String>();
    cluster.with(new AlsoRecordTo(new Notifier((_, event) -> reasons.add(event.reason()))));

    cluster.start().withoutWebhook().patch("spec: {aerospikeConfig: {xdr: {}}}");
    cluster.advance(Duration.ofMinutes(1));

    assertTrue(cluster.breaker().open());
    assertTrue(reasons.contains("PermanentError"));
    assertEquals(1, cluster.events("PermanentError").size());
  }
}
