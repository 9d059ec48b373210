package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.oracle.OracleViolation;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that random seeds detect each injected bug, and report nothing without one. */
@Tag("slow")
class BugDetectionTest {
  private static final int MOST_SEEDS = 2_000;
  private static final int SEEDS_WITHOUT = Integer.getInteger("unplanted", 200);

  @ParameterizedTest(name = "{0}")
  @EnumSource
  void isFound(KnownBug fault) {
    Set<String> found = new TreeSet<>();
    int runs = 0;
    while (Collections.disjoint(found, fault.oracles()) && runs < MOST_SEEDS) {
      found.addAll(oracles(Simulation.run(scenario(runs++).with(fault.inject()))));
    }

    System.out.printf("%s: found by %s after %d seeds%n", fault, found, runs);
    assertThat(found).containsAnyElementsOf(fault.oracles());
  }

  @Test
  void thereAreTwelve() {
    assertThat(KnownBug.values()).hasSize(12);
  }

  @Test
  void reportsNothingWithoutInjectedBug() {
    List<String> found =
        IntStream.range(0, SEEDS_WITHOUT)
            .parallel()
            .mapToObj(run -> Simulation.run(scenario(run)))
            .filter(outcome -> !outcome.passed())
            .map(outcome -> outcome.seed() + " " + outcome.violations().getFirst())
            .toList();

    assertThat(found).isEmpty();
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
