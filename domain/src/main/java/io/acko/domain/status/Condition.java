package io.acko.domain.status;

import io.acko.domain.api.PublicApi;
import io.acko.domain.json.ApiEnum;
import java.time.Instant;

/**
 * A status condition of a cluster.
 *
 * @param lastTransitionTime when its status last changed
 */
@PublicApi
public record Condition(
    ConditionType type,
    Status status,
    String reason,
    String message,
    long observedGeneration,
    Instant lastTransitionTime) {

  /** The status of a condition. */
  public enum Status implements ApiEnum {
    TRUE,
    FALSE,
    UNKNOWN;

    public static Status of(boolean value) {
      return value ? TRUE : FALSE;
    }
  }
}
