package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import java.time.Duration;

/**
 * Chooses the maximum watch delay of a run.
 */
final class WatchLag {
  private static final Duration SHORTEST = Duration.ofMillis(50);

  private WatchLag() {}

  /**
   * Delays watches by up to {@code longest} in half of the runs.
   */
  static void byChance(SimulationEnvironment stage, RandomStream chance, Duration longest) {
    Duration drawn = chance.happens(0.5) ? chance.between(SHORTEST, longest) : Duration.ZERO;
    Duration lag = stage.decider().time("watches", "max delay", drawn, Duration.ZERO);
    if (!lag.isZero()) {
      stage.kubernetes().watches().delayUpTo(lag);
    }
  }
}
