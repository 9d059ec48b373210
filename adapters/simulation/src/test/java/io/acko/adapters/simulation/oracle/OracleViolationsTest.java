package io.acko.adapters.simulation.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.World;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OracleViolationsTest {
  private final OracleViolations findings = new OracleViolations(new World(new Seed(1), 10));

  @Test
  void oneOracleThatFindsSomethingEverySecondSilencesNoOther() {
    IntStream.range(0, 1_000)
        .forEach(_ -> findings.report(new NoExceptionOracle(findings), "again"));
    findings.report(new IdempotenceOracle(findings), "once");

    assertThat(findings.all())
        .extracting(OracleViolation::oracle)
        .contains("NoExceptionOracle", "IdempotenceOracle");
    assertThat(findings.all()).hasSizeLessThan(20);
  }
}
