package io.acko.domain.policy.safety;

import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import java.util.List;

/**
 * Fails the reconcile permanently if the spec violates a validation rule. It uses the admission
 * rules, so a bad value never reaches a pod even without the webhook.
 */
public final class SpecValidationPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    List<ValidationFinding> violations =
        context.validation().errors(isRunning(context)).stream().distinct().toList();
    return violations.isEmpty() ? new PolicyResult.InSync() : PolicyResult.reject(violations);
  }

  private static boolean isRunning(ReconcileContext context) {
    return context.spec().racks().stream()
        .anyMatch(rack -> context.owned(context.names().statefulSet(rack.id())).isPresent());
  }
}
