package io.acko.domain.plan;

import io.acko.domain.failure.Failure;
import io.acko.domain.spec.ResourceVersion;
import java.time.Duration;

/** The result of running a step. */
public sealed interface StepOutcome {

  /** The write succeeded, and the object now has this resourceVersion. */
  record Done(ResourceVersion version) implements StepOutcome {}

  /** The step succeeded without a write. */
  record Unchanged() implements StepOutcome {}

  /** The object changed concurrently, or this replica lost leadership. Not counted as a failure. */
  record Conflict(String message) implements StepOutcome {}

  /**
   * The step must be retried later, for example because a PDB denied an eviction or an Aerospike
   * node did not respond. Not counted as a failure.
   *
   * @param retryDelay the delay before the retry
   */
  record Deferred(String message, Duration retryDelay) implements StepOutcome {}

  /** The write failed, or its result is unknown. */
  record Failed(Failure failure) implements StepOutcome {}
}
