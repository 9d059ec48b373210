package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.oracle.OracleViolation;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that random seeds detect each injected bug, and report nothing without one. */
@Tag("nightly")
@Tag("planted-bugs")
class BugDetectionTest {
  private static final int MAX_SEEDS = 2_000;

  /** The run that last detected a rarely triggered bug. The search starts there to save time. */
  private static final Map<KnownBug, Integer> FIRST_RUN =
      Map.of(
          KnownBug.COUNTERS_READ_WITHOUT_SIZE,
          266,
          KnownBug.UNKNOWN_TREATED_AS_READY,
          328,
          KnownBug.NOT_CLOSED_BY_CHANGED_INPUT,
          24,
          KnownBug.PDB_FROZEN_WHILE_OPEN,
          209,
          KnownBug.BREAKER_RESET_BY_RESTART,
          63);

  @ParameterizedTest(name = "{0}")
  @EnumSource
  void isFound(KnownBug fault) {
    Set<String> found = new TreeSet<>();
    int run = FIRST_RUN.getOrDefault(fault, 0) - 1;
    while (Collections.disjoint(found, fault.oracles()) && ++run < MAX_SEEDS) {
      found.addAll(oracles(Simulation.run(scenario(run).with(fault.inject()))));
    }

    System.out.printf("%s: found by %s in run %d%n", fault, found, run);
    assertThat(found).containsAnyElementsOf(fault.oracles());
    assertThat(oracles(Simulation.run(scenario(run)))).as("the same run without the bug").isEmpty();
  }

  /** Alternates between the swarm and durability profiles. */
  private static Scenario scenario(int run) {
    long seed = 1 + run / 2;
    return run % 2 == 0 ? Scenario.of(seed) : Scenario.durability(seed);
  }

  private static Collection<String> oracles(SimulationResult outcome) {
    return outcome.violations().stream().map(OracleViolation::oracle).toList();
  }
}
