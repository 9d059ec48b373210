package io.acko.planted.facts.domain;

import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Instant;

record BuildsOwnFacts() {
  interface Factory {
    SafetyContext create(ObservedCluster observed, PersistedOperatorState state, Instant now);
  }

  SafetyContext call(ObservedCluster observed, Instant now) {
    return SafetyContext.of(observed, PersistedOperatorState.EMPTY, now);
  }

  Factory reference() {
    return SafetyContext::of;
  }
}
