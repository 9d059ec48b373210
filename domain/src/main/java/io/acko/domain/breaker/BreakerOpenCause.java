package io.acko.domain.breaker;

import io.acko.domain.failure.Failure;

/** Why a circuit breaker opened. It is the reason of the {@code CircuitBreakerOpen} condition. */
public enum BreakerOpenCause {
  PERMANENT_ERROR("PermanentError"),
  CONSECUTIVE_FAILURES("ConsecutiveFailures");

  private final String text;

  BreakerOpenCause(String text) {
    this.text = text;
  }

  /** Returns the name used in the Kubernetes API. */
  public String text() {
    return text;
  }

  /** Returns the cause after a trial that ended with this failure. */
  static BreakerOpenCause of(Failure failure) {
    return switch (failure.kind()) {
      case PERMANENT -> PERMANENT_ERROR;
      case TRANSIENT -> CONSECUTIVE_FAILURES;
    };
  }
}
