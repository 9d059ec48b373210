package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The bulk seeds also replay some runs of every profile. */
class DeterminismTest {

  @Test
  void aSecondRunOfASeedIsTheSame() {
    assertThat(LongStream.of(200, 400, 600))
        .allMatch(seed -> Simulation.run(seed).traceHash() == Simulation.run(seed).traceHash());
  }

  @Test
  void differentSeedsGiveDifferentRuns() {
    assertThat(Simulation.run(1).traceHash()).isNotEqualTo(Simulation.run(2).traceHash());
  }

  @Test
  void detectsWallClockUse() {
    Scenario leaky =
        Scenario.basic()
            .with(
                (Scenario.SetupHook)
                    env ->
                        env.engine()
                            .after(
                                Duration.ofNanos(System.nanoTime() % 1_000_000_000),
                                () -> env.engine().addTrace("leak", "wall clock", "")));

    assertThat(Simulation.run(leaky).traceHash()).isNotEqualTo(Simulation.run(leaky).traceHash());
  }
}
