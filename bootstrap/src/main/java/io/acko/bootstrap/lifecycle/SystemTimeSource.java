package io.acko.bootstrap.lifecycle;

import io.acko.application.port.runtime.TimeSource;
import java.time.Instant;

/** The system clock. */
public final class SystemTimeSource implements TimeSource {
  @Override
  public Instant now() {
    return Instant.now();
  }
}
