package io.acko.adapters.simulation.oracle;

import io.acko.domain.breaker.BreakerOpenCause;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreakerState;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.CircuitBreakerOverrides;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The circuit breaker delays that the documentation promises. The defaults are repeated here, so
 * that the oracles do not depend on the operator's own constants.
 */
public final class BreakerLimits {
  private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(1);
  private static final Duration MAX_BACKOFF = Duration.ofMinutes(5);
  private static final Duration LOWEST_MAX_BACKOFF = Duration.ofSeconds(30);
  private static final Duration MAX_OPEN_DURATION = Duration.ofHours(4);

  private BreakerLimits() {}

  /**
   * Returns how long a breaker may delay the next attempt. Only a permanent failure exceeds the
   * maximum backoff.
   */
  public static Duration longestWait(CircuitBreakerState state, JsonObject spec) {
    return state instanceof BreakerOpenState open
            && open.cause() == BreakerOpenCause.PERMANENT_ERROR
        ? MAX_OPEN_DURATION
        : maxBackoff(spec);
  }

  static Duration initialBackoff(JsonObject spec) {
    return Collections.max(
        List.of(overrides(spec).initialBackoff().orElse(INITIAL_BACKOFF), INITIAL_BACKOFF));
  }

  static Duration maxBackoff(JsonObject spec) {
    return Collections.max(
        List.of(
            overrides(spec).maxBackoff().orElse(MAX_BACKOFF),
            initialBackoff(spec),
            LOWEST_MAX_BACKOFF));
  }

  private static CircuitBreakerOverrides overrides(JsonObject spec) {
    return CircuitBreakerOverrides.read(spec.map("circuitBreaker"));
  }
}
