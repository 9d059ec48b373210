package io.acko.domain.reconcile.report;

import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Instant;

/**
 * The facts from which a status is computed. They combine the observation from before the steps
 * with the operator state that the reconcile will persist.
 *
 * <p>The operator may not have accepted the current spec, for example because it is invalid. The
 * last valid spec is then in effect. Otherwise both contexts are the same.
 *
 * @param specAccepted whether the current spec is in effect
 * @param ofCurrentSpec the facts for the spec in the resource, even if it is not in effect
 * @param inEffect the facts for the spec that is in effect
 */
public record StatusFacts(
    boolean specAccepted, SafetyContext ofCurrentSpec, SafetyContext inEffect) {

  /** Builds the facts once for all parts of the status. */
  public static StatusFacts of(
      ObservedCluster observed,
      boolean specAccepted,
      PersistedOperatorState toPersist,
      Instant now) {
    SafetyContext current = SafetyContext.of(observed, toPersist, now);
    return new StatusFacts(
        specAccepted, current, specAccepted ? current : current.withLastValidSpec());
  }
}
