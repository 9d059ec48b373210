package io.acko.adapters.simulation.operator;

import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.application.port.runtime.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The operator's clock, which can be skewed or stopped. */
public final class OperatorClock implements TimeSource {
  private final SimulationEngine engine;
  private Duration ahead = Duration.ZERO;
  private Optional<Instant> stopped = Optional.empty();
  private int changeCount;

  OperatorClock(SimulationEngine engine) {
    this.engine = engine;
  }

  @Override
  public Instant now() {
    return stopped.orElseGet(() -> engine.now().plus(ahead));
  }

  /** Sets the offset from simulated time, and restarts the clock if it is stopped. */
  public void set(Duration difference) {
    engine.addTrace("clock", "set", difference.toString());
    ahead = difference;
    stopped = Optional.empty();
    changeCount++;
  }

  /** Stops the clock until {@link #set} is called. */
  public void stop() {
    engine.addTrace("clock", "stopped", "");
    stopped = Optional.of(now());
    changeCount++;
  }

  /** Returns how often the clock was changed. Times are comparable only while this is constant. */
  public int changeCount() {
    return changeCount;
  }
}
