package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Runs the spec-fuzz profile. {@code -Ddrives=5000} runs more seeds; {@code -Ddrive=7} replays one
 * with its trace.
 */
@Tag("slow")
class SpecFuzzerTest {
  private static final int SEEDS = Integer.getInteger("drives", 100);
  private static final int FIRST = Integer.getInteger("drives.from", 1);
  private static final int WHOLE_TRACE = 1_000_000;
  private static final List<String> REQUIRED_COVERAGE =
      List.of(
          "event: PermanentError",
          "event: ReconcileRecovered",
          "closed: InputChanged",
          "closed: Forced",
          "deleted clusters",
          "operator crashes");

  @Test
  @DisabledIfSystemProperty(named = "drive", matches = ".+")
  void randomSpecsCauseNoViolations() {
    List<SimulationResult> outcomes =
        LongStream.range(FIRST, FIRST + SEEDS)
            .parallel()
            .mapToObj(seed -> Simulation.run(Scenario.specFuzz(seed)))
            .toList();

    assertThat(
            outcomes.stream()
                .flatMap(
                    outcome -> outcome.violations().stream().map(f -> outcome.seed() + " " + f)))
        .isEmpty();
    assertThat(met(outcomes).keySet()).containsAll(REQUIRED_COVERAGE);
  }

  @Test
  void isDeterministic() {
    assertThat(Simulation.run(Scenario.specFuzz(3)).traceHash())
        .isEqualTo(Simulation.run(Scenario.specFuzz(3)).traceHash());
  }

  @Test
  @EnabledIfSystemProperty(named = "drive", matches = ".+")
  void replaysOneSeed() {
    SimulationResult outcome =
        Simulation.run(Scenario.specFuzz(Long.getLong("drive")), WHOLE_TRACE);

    System.out.println(outcome.text());
    assertThat(outcome.passed()).isTrue();
  }

  private static SortedMap<String, Integer> met(List<SimulationResult> outcomes) {
    TreeMap<String, Integer> seeds = new TreeMap<>();
    outcomes.forEach(
        outcome -> outcome.coverage().keySet().forEach(what -> seeds.merge(what, 1, Integer::sum)));
    return seeds;
  }
}
