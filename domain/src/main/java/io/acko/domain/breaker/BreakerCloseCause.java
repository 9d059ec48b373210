package io.acko.domain.breaker;

import io.acko.domain.api.PublicApi;
import io.acko.domain.json.ApiEnum;

/** Why a circuit breaker closed. */
@PublicApi
public enum BreakerCloseCause implements ApiEnum {
  INPUT_CHANGED,
  FORCED,
  TRIAL_SUCCEEDED
}
