package io.acko.domain.breaker;

import io.acko.domain.json.ApiEnum;

/** Why a circuit breaker closed. */
public enum BreakerCloseCause implements ApiEnum {
  INPUT_CHANGED,
  FORCED,
  TRIAL_SUCCEEDED
}
