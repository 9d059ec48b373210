package io.acko.domain.plan;

import io.acko.domain.failure.Failure;
import java.time.Instant;
import java.util.List;

/** Whether a reconcile applies the spec, and if not, why. */
public sealed interface ReconcileMode {

  /**
   * The resource is being deleted, so only the deletion steps run. If deletion protection keeps the
   * cluster running, only the steps that protect the cluster run.
   */
  record Deleting(List<WaitReason> waits) implements ReconcileMode {
    public Deleting {
      waits = List.copyOf(waits);
    }
  }

  /** {@code spec.paused} is true, so the spec is not applied. */
  record Paused() implements ReconcileMode {}

  /** The circuit breaker is open or backing off, so the spec is not applied. */
  record BreakerBlocked(Instant until) implements ReconcileMode {}

  /** The spec failed validation and is not applied. */
  record Invalid(Failure failure) implements ReconcileMode {}

  /** The spec is applied. Waits are reported and do not count as failures. */
  record Active(List<WaitReason> waits) implements ReconcileMode {
    public Active {
      waits = List.copyOf(waits);
    }
  }
}
