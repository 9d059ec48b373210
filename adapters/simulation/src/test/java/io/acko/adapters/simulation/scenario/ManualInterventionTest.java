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
 * <p>{@code -Dintervention.seeds=1000} runs more seeds; {@code -Dintervention.seed=7} replays one
 * with its trace.
 */
@Tag("nightly")
class ManualInterventionTest {
  private static final int SEEDS = Integer.getInteger("intervention.seeds", 40);
  private static final int FIRST = Integer.getInteger("intervention.seeds.from", 1);
  private static final int WHOLE_TRACE = 1_000_000;

  @Test
  @DisabledIfSystemProperty(named = "intervention.seed", matches = ".+")
  @Tag("B123")
  void convergesWithoutDataLoss() {
    List<String> broken =
        LongStream.range(FIRST, FIRST + SEEDS)
            .parallel()
            .mapToObj(
                seed ->
                    Simulation.run(Scenario.durability(seed).with(ManualInterventions::install)))
            .flatMap(outcome -> outcome.violations().stream().map(f -> outcome.seed() + " " + f))
            .toList();

    assertThat(broken).isEmpty();
  }

  @Test
  @EnabledIfSystemProperty(named = "intervention.seed", matches = ".+")
  void replaysOneSeed() {
    SimulationResult outcome =
        Simulation.run(
            Scenario.durability(Long.getLong("intervention.seed"))
                .with(ManualInterventions::install),
            WHOLE_TRACE);

    System.out.println(outcome.text());
    assertThat(outcome.passed()).isTrue();
  }
}
