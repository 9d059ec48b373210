package io.acko.adapters.simulation.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OracleViolationsTest {
  private final OracleViolations violations =
      new OracleViolations(new SimulationEngine(new Seed(1), 10));

  @Test
  void noisyOracleDoesNotHideOthers() {
    IntStream.range(0, 1_000)
        .forEach(_ -> violations.reportBlocking(new NoExceptionOracle(violations), "again"));
    violations.reportNonBlocking(new IdempotenceOracle(violations), "once");

    assertThat(violations.all())
        .extracting(OracleViolation::oracle)
        .contains("NoExceptionOracle", "IdempotenceOracle");
    assertThat(violations.all()).hasSizeLessThan(20);
  }

  @Test
  void falseAlarmsDoNotHideALaterLossThatTheSameOracleFinds() {
    Oracle oracle = new Oracle() {};
    IntStream.range(0, 1_000).forEach(_ -> violations.reportNonBlocking(oracle, "a false alarm"));
    violations.reportBlocking(oracle, "a loss");

    assertThat(violations.all())
        .filteredOn(OracleViolation::blocksRelease)
        .extracting(OracleViolation::message)
        .containsExactly("a loss");
  }
}
