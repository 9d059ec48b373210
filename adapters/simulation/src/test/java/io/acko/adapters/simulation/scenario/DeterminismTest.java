package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bulk seeds also replay some runs of every profile. */
class DeterminismTest {

  @Test
  @Tag("full")
  void aSecondRunOfASeedIsTheSame() {
    assertThat(LongStream.of(200, 400, 600))
        .allMatch(seed -> Simulation.run(seed).traceHash() == Simulation.run(seed).traceHash());
  }

  @Test
  @Tag("full")
  void differentSeedsGiveDifferentRuns() {
    assertThat(Simulation.run(1).traceHash()).isNotEqualTo(Simulation.run(2).traceHash());
  }

  /** Like the wall clock, the counter gives each run another time, but never the same by chance. */
  @Test
  @Tag("full")
  void detectsWallClockUse() {
    AtomicLong wallClockMillis = new AtomicLong();
    Scenario leaky =
        Scenario.basic()
            .with(
                (Scenario.SetupHook)
                    env ->
                        env.engine()
                            .after(
                                Duration.ofMillis(wallClockMillis.incrementAndGet()),
                                () -> env.engine().addTrace("leak", "wall clock", "")));

    assertThat(Simulation.run(leaky).traceHash()).isNotEqualTo(Simulation.run(leaky).traceHash());
  }
}
