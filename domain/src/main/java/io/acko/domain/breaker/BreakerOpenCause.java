package io.acko.domain.breaker;

import io.acko.domain.api.PublicApi;
import io.acko.domain.failure.Failure;
import io.acko.domain.json.ApiEnum;

/** Why a circuit breaker opened. It is the reason of the {@code CircuitBreakerOpen} condition. */
@PublicApi
public enum BreakerOpenCause implements ApiEnum {
  PERMANENT_ERROR,
  CONSECUTIVE_FAILURES;

  /** Returns why a breaker is open, given its last failure. */
  static BreakerOpenCause of(Failure failure) {
    return switch (failure.kind()) {
      case PERMANENT -> PERMANENT_ERROR;
      case TRANSIENT -> CONSECUTIVE_FAILURES;
    };
  }
}
