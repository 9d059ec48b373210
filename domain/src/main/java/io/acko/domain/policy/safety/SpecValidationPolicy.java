package io.acko.domain.policy.safety;

import io.acko.domain.breaker.BreakerOpenCause;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Fails the reconcile permanently if the spec violates a validation rule. It uses the admission
 * rules, so a bad value never reaches a pod even without the webhook.
 */
public final class SpecValidationPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    List<ValidationFinding> violations =
        Stream.concat(
                context.validation().errors(isRunning(context)).stream(),
                context.validation().singleUpdateErrors().stream()
                    .filter(_ -> hasSeenEveryUpdate(context)))
            .distinct()
            .toList();
    return violations.isEmpty() ? new PolicyResult.InSync() : PolicyResult.reject(violations);
  }

  /**
   * Otherwise a valid spec may have come and gone between two reconciles, or during a pause or a
   * hibernation.
   */
  private static boolean hasSeenEveryUpdate(ReconcileContext context) {
    if (context.resource().hasStoppedForHibernation()) {
      return false;
    }
    ClusterStatus status = context.resource().status();
    boolean wasRejected =
        status
            .breaker()
            .opening()
            .filter(open -> open.cause() == BreakerOpenCause.PERMANENT_ERROR)
            .isPresent();
    long updates = context.resource().generation() - status.observedGeneration();
    return wasRejected
        ? updates <= 1
        : updates == 1 && !status.phase().equals(Optional.of(ClusterPhase.PAUSED));
  }

  private static boolean isRunning(ReconcileContext context) {
    return context.spec().racks().stream()
        .anyMatch(rack -> context.owned(context.names().statefulSet(rack.id())).isPresent());
  }
}
