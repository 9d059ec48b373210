package io.acko.domain.status;

import io.acko.domain.breaker.CircuitBreaker;
import java.util.Optional;

/**
 * The Jobs that the operator has started for a backup, restore or schedule.
 *
 * @param count {@code status.attempts}: the number of Jobs started so far
 * @param activeJob {@code status.activeJob}: the name of the Job, until its result is recorded
 * @param breaker {@code status.circuitBreaker}
 */
public record JobAttempts(int count, Optional<String> activeJob, CircuitBreaker breaker) {

  /** No Job has been started. */
  public static final JobAttempts NONE = new JobAttempts(0, Optional.empty(), CircuitBreaker.NEW);
}
