package io.acko.application.port.runtime;

import java.time.Instant;

/** Tells the time. */
public interface TimeSource {
  Instant now();
}
