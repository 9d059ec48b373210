package io.acko.application.port.pod;

import java.time.Duration;
import java.time.Instant;

/** The clocks of a pod's machine. */
public interface PodClock {
  /** Returns the wall-clock time, which can jump, and can differ between machines. */
  Instant wallTime();

  /** Returns the time since the agent has started. It never decreases. */
  Duration elapsed();
}
