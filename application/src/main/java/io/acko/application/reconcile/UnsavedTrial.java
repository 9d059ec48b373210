package io.acko.application.reconcile;

import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.observation.ClusterResource;
import java.util.Optional;

/**
 * Remembers the result of a trial, which is the single retry that an open circuit breaker allows
 * from time to time.
 *
 * <p>The result is normally stored in the status. That write can fail, usually because the resource
 * was edited meanwhile. Without this record, the next reconcile would find the trial still due and
 * repeat it.
 *
 * @param generation the generation of the resource during the trial
 * @param stored the breaker in the stored status
 * @param result the breaker after the trial
 */
record UnsavedTrial(long generation, CircuitBreaker stored, CircuitBreaker result) {

  /**
   * Returns a record if the reconcile counts as a trial: the stored breaker was not closed, and the
   * reconcile has changed the breaker.
   */
  static Optional<UnsavedTrial> of(long generation, CircuitBreaker stored, CircuitBreaker result) {
    return stored.state() instanceof BreakerClosedState || stored.equals(result)
        ? Optional.empty()
        : Optional.of(new UnsavedTrial(generation, stored, result));
  }

  /**
   * Returns the resource with the breaker that should have been stored.
   *
   * <p>A stale cache can show an earlier generation than the trial used. Such a resource is
   * returned unchanged, because the breaker from the trial would mistake its old spec for a new
   * edit, and reset.
   */
  ClusterResource applyTo(ClusterResource resource) {
    return resource.generation() < generation
        ? resource
        : resource.withStatus(resource.status().toBuilder().breaker(result).build());
  }
}
