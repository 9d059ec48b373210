package io.acko.application.port.runtime;

import io.acko.domain.api.Provisional;
import java.time.Instant;

/** The wall clock. */
@Provisional
public interface TimeSource {
  Instant now();
}
