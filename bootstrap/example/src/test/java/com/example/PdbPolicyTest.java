package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.acko.adapters.simulation.api.SimulatedCluster;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.safety.PdbPolicy;
import org.junit.jupiter.api.Test;

@SimulationTest
class PdbPolicyTest {
  final SimulatedCluster cluster = SimulatedCluster.fromResource("/cluster.yaml");

  @Test
  void deletesThePdbWhenTheSpecDisablesIt() {
    cluster.start().patch("spec: {disablePDB: true}");
    var decision = cluster.reconcile().report().decision().orElseThrow();

    var result = new PdbPolicy().evaluate(new ReconcileContext(decision.observed(), decision.at()));

    var step = assertInstanceOf(PolicyResult.Apply.class, result).steps().getFirst();
    assertEquals("spec.disablePDB", assertInstanceOf(WriteStep.Delete.class, step).reason());
  }
}
