package io.acko.application.port.runtime;

import java.time.Instant;

/** The wall clock. */
public interface TimeSource {
  Instant now();
}
