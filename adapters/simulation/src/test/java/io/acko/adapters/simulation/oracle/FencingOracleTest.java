package io.acko.adapters.simulation.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi.Verb;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import org.junit.jupiter.api.Test;

class FencingOracleTest {
  @Test
  void detectsScalingWithoutPrecondition() {
    OracleViolations violations = new OracleViolations(new SimulationEngine(new Seed(1), 10));
    ObjectKey set = new ObjectKey(Kinds.STATEFUL_SET, "data", "demo-0");

    new FencingOracle(() -> true, violations).onRequest(Verb.PATCH, set, WriteCondition.ANY);

    assertThat(violations.all())
        .extracting(OracleViolation::oracle)
        .containsExactly("FencingOracle");
  }
}
