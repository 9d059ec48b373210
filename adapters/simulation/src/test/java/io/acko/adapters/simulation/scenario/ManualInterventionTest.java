package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Manual interventions under load, such as scaling a StatefulSet or clearing the status.
 *
 * <p>{@code -Dmeddlings=1000} runs more seeds; {@code -Dmeddling=7} replays one with its trace.
 */
@Tag("slow")
class ManualInterventionTest {
  private static final int SEEDS = Integer.getInteger("meddlings", 40);
  private static final int FIRST = Integer.getInteger("meddlings.from", 1);
  private static final int WHOLE_TRACE = 1_000_000;

  @Test
  @DisabledIfSystemProperty(named = "meddling", matches = ".+")
  @Tag("B123")
  void convergesWithoutDataLoss() {
    List<String> broken =
        LongStream.range(FIRST, FIRST + SEEDS)
            .parallel()
            .mapToObj(
                seed -> Simulation.run(Scenario.durability(seed).with(ManualInterventions::meddle)))
            .flatMap(outcome -> outcome.violations().stream().map(f -> outcome.seed() + " " + f))
            .toList();

    assertThat(broken).isEmpty();
  }

  @Test
  @EnabledIfSystemProperty(named = "meddling", matches = ".+")
  void replaysOneSeed() {
    SimulationResult outcome =
        Simulation.run(
            Scenario.durability(Long.getLong("meddling")).with(ManualInterventions::meddle),
            WHOLE_TRACE);

    System.out.println(outcome.text());
    assertThat(outcome.passed()).isTrue();
  }
}
