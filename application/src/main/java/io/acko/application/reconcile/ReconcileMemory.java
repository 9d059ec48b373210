package io.acko.application.reconcile;

import io.acko.domain.breaker.ForceRetryAnnotation;
import java.util.List;

/**
 * The state that one reconcile of a cluster passes to the next. It is not persisted: a new process
 * lists all objects, and that list is newer than any earlier write.
 *
 * @param usedTokens force-reconcile annotations that have had their trial but could not be removed
 */
public record ReconcileMemory(
    StaleCacheGuard guard, RetryBackoff backoff, List<ForceRetryAnnotation> usedTokens) {
  /** The state before the first reconcile. */
  public static final ReconcileMemory EMPTY =
      new ReconcileMemory(StaleCacheGuard.NONE, RetryBackoff.NONE, List.of());

  public ReconcileMemory {
    usedTokens = List.copyOf(usedTokens);
  }
}
