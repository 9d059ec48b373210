package io.acko.domain.failure;

import io.acko.domain.api.PublicApi;

/**
 * Whether a failure can go away by itself, or only when the input of the reconcile (mainly the
 * spec) changes.
 *
 * <p>Repetition never changes the kind: ten timeouts are still transient.
 */
@PublicApi
public enum FailureKind {
  /** Caused by the desired state alone, so only a change of the input resolves it. */
  PERMANENT,
  /** May resolve by itself. Failures of unknown cause are transient. */
  TRANSIENT
}
