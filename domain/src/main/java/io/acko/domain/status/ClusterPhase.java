package io.acko.domain.status;

import io.acko.domain.api.PublicApi;
import io.acko.domain.json.ApiEnum;
import java.util.Optional;

/**
 * The value of {@code status.phase}. All names except {@code Hibernated} come from the Go operator.
 */
@PublicApi
public enum ClusterPhase implements ApiEnum {
  IN_PROGRESS,
  COMPLETED,
  ERROR,
  SCALING_UP,
  SCALING_DOWN,
  WAITING_FOR_MIGRATION,
  ROLLING_RESTART,
  PAUSED,
  DELETING,
  BACKOFF_ACTIVE,
  CONFIG_DEGRADED,
  HIBERNATED;

  public static Optional<ClusterPhase> of(String text) {
    return ApiEnum.parse(values(), text);
  }
}
