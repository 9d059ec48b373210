package io.acko.domain.plan;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.ApiAnswer;
import io.acko.domain.failure.ApiRequest;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.Rejection;
import io.acko.domain.failure.RejectionRules;
import io.acko.domain.spec.ResourceVersion;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The result of running a step. */
@Provisional
public sealed interface StepOutcome {

  /** The longest {@code Retry-After} that is honored. A longer one is assumed to be an error. */
  Duration MAX_RETRY_AFTER = Duration.ofHours(1);

  /** The delay before the next attempt, after a PDB has blocked a pod eviction. */
  Duration EVICTION_RETRY = Duration.ofSeconds(30);

  /** Returns the outcome of a request that the API server answered with an error. */
  static StepOutcome of(ApiRequest request, ApiAnswer answer) {
    return switch (RejectionRules.classify(request, answer)) {
      case Rejection.Outdated(String message) -> new Conflict(message);
      case Rejection.EvictionBlocked(String message) -> new Deferred(message, EVICTION_RETRY);
      case Rejection.Failed(Failure failure) -> new Failed(failure);
    };
  }

  /** Returns whether the steps that depend on this one may run. */
  default boolean succeeded() {
    return this instanceof Done || this instanceof Unchanged;
  }

  /**
   * Returns the {@code Retry-After} delay of a 429 response. Such a response counts as a wait, not
   * as a failure.
   */
  default Optional<Duration> retryAfter() {
    return this instanceof Failed(Failure failure)
        ? failure.retryAfter().map(delay -> Collections.min(List.of(delay, MAX_RETRY_AFTER)))
        : Optional.empty();
  }

  /** Returns the failure, unless the API server only asked the operator to wait. */
  default Optional<Failure> countedFailure() {
    return this instanceof Failed(Failure failure) && failure.retryAfter().isEmpty()
        ? Optional.of(failure)
        : Optional.empty();
  }

  /** The write succeeded, and the object now has this resourceVersion. */
  record Done(ResourceVersion version) implements StepOutcome {}

  /** The step succeeded without a write. */
  record Unchanged() implements StepOutcome {}

  /** The object changed concurrently, or this replica lost leadership. Not counted as a failure. */
  record Conflict(String message) implements StepOutcome {
    /** The write was not sent, because this replica may have lost the Lease. */
    public static final Conflict NOT_LEADER = new Conflict("this replica is no longer the leader");
  }

  /**
   * The step must be retried later, for example because a PDB denied an eviction or an Aerospike
   * node did not respond. Not counted as a failure.
   *
   * @param retryDelay the delay before the retry
   * @param rejected whether an Aerospike node has rejected the value that the step sets
   */
  record Deferred(String message, Duration retryDelay, boolean rejected) implements StepOutcome {
    public Deferred(String message, Duration retryDelay) {
      this(message, retryDelay, /* rejected= */ false);
    }
  }

  /** The write failed, or its result is unknown. */
  record Failed(Failure failure) implements StepOutcome {}
}
