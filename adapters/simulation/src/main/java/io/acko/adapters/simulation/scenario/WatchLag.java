package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import java.time.Duration;

/**
 * Chooses the maximum watch delay of a run.
 *
 * <p>The {@code FaultScheduler} records the random values that pass through it, so that a failing
 * run can be replayed and simplified. If the replayed script lacks a choice, the {@code fallback}
 * applies.
 */
final class WatchLag {
  private static final Duration SHORTEST = Duration.ofMillis(50);

  private WatchLag() {}

  /** Delays watches by up to {@code longest} in half of the runs. */
  static void applyRandom(SimulationEnvironment env, RandomStream random, Duration longest) {
    Duration drawn = random.happens(0.5) ? random.between(SHORTEST, longest) : Duration.ZERO;
    Duration lag =
        env.faultScheduler().time("watches", "max delay", drawn, /* fallback= */ Duration.ZERO);
    if (!lag.isZero()) {
      env.kubernetes().watches().delayUpTo(lag);
    }
  }
}
