package io.acko.domain;

import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.TemplateSnapshot;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.PersistedOperatorState;
import java.util.Optional;

/** Copies a status with one or two fields changed. */
public final class Statuses {
  private Statuses() {}

  public static ClusterStatus withOperatorState(
      ClusterStatus status, PersistedOperatorState state) {
    return status.toBuilder().operatorState(state).build();
  }

  public static ClusterStatus withObservedGeneration(ClusterStatus status, long generation) {
    return status.toBuilder().observedGeneration(generation).build();
  }

  public static ClusterStatus applied(ClusterStatus status, JsonObject spec) {
    return status.toBuilder().appliedSpec(Optional.of(spec)).build();
  }

  public static ClusterStatus withTemplateSnapshot(ClusterStatus status, TemplateSnapshot copy) {
    return status.toBuilder().templateSnapshot(Optional.of(copy)).build();
  }

  public static ClusterStatus showing(
      ClusterStatus status, Optional<ClusterPhase> phase, CircuitBreaker breaker) {
    return status.toBuilder().phase(phase).breaker(breaker).build();
  }
}
