package io.acko.domain.breaker;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.api.PublicApi;
import java.util.List;

/**
 * An annotation that resets the circuit breaker and forces a reconcile.
 *
 * <p>The operator removes the annotation after handling it, so the user can force another retry
 * with the same command.
 */
@PublicApi
public record ForceRetryAnnotation(String annotation, String value) {

  /** The preferred annotation key. */
  public static final String ANNOTATION = PersistedKey.FORCE_RECONCILE.key();

  /**
   * All accepted keys. The documentation of ACKO, the Go operator, uses the second key, and ACKO's
   * web UI sets the third.
   */
  public static final List<String> KEYS =
      List.of(
          ANNOTATION,
          PersistedKey.UNPREFIXED_FORCE_RECONCILE.key(),
          PersistedKey.CIRCUIT_BREAKER_RESET.key());
}
