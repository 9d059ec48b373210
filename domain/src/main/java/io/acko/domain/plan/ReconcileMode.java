package io.acko.domain.plan;

import io.acko.domain.failure.Failure;
import java.time.Instant;
import java.util.List;

/** Which way a pass goes. */
public sealed interface ReconcileMode {

  /** The resource is being deleted: only what deletion needs is done, and what it awaits told. */
  record Deleting(List<WaitReason> awaited) implements ReconcileMode {
    public Deleting {
      awaited = List.copyOf(awaited);
    }
  }

  /** The user asked for a pause: nothing is changed. */
  record Paused() implements ReconcileMode {}

  /** The breaker said no. */
  record BreakerBlocked(Instant until) implements ReconcileMode {}

  /** The desired state cannot be reached; nothing is written. */
  record Invalid(Failure failure) implements ReconcileMode {}

  /** The plan is run; what is awaited is told and does not count as failure. */
  record Active(List<WaitReason> awaited) implements ReconcileMode {
    public Active {
      awaited = List.copyOf(awaited);
    }
  }
}
