package io.acko.application.reconcile;

import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.observation.ClusterResource;
import java.util.Optional;

/**
 * The result of a trial whose status write did not succeed, usually because the resource was edited
 * during the trial. Without it, the next reconcile would find the trial still due and repeat it.
 *
 * @param generation the generation of the resource during the trial
 * @param stored the breaker in the stored status
 * @param result the breaker after the trial
 */
record UnsavedTrial(long generation, CircuitBreaker stored, CircuitBreaker result) {

  /** Returns the trial, if the stored breaker is not closed and the reconcile has changed it. */
  static Optional<UnsavedTrial> of(long generation, CircuitBreaker stored, CircuitBreaker result) {
    return stored.state() instanceof BreakerClosedState || stored.equals(result)
        ? Optional.empty()
        : Optional.of(new UnsavedTrial(generation, stored, result));
  }

  /**
   * Returns the resource with the breaker that should have been stored. A cache that went back to
   * an earlier generation keeps its breaker, or the old spec would count as a new input.
   */
  ClusterResource applyTo(ClusterResource resource) {
    return resource.generation() < generation
        ? resource
        : resource.withStatus(resource.status().toBuilder().breaker(result).build());
  }
}
