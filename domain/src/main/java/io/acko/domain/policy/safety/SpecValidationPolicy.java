package io.acko.domain.policy.safety;

import io.acko.domain.failure.Finding;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import java.util.List;

/** Fails the reconcile permanently if the spec violates a validation rule. */
public final class SpecValidationPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    List<Finding> violations =
        situation.judged().violations(isRunning(situation)).stream().distinct().toList();
    return violations.isEmpty() ? new PolicyResult.InSync() : PolicyResult.reject(violations);
  }

  private static boolean isRunning(ReconcileContext situation) {
    return situation.spec().racks().stream()
        .anyMatch(rack -> situation.owned(situation.names().statefulSet(rack.id())).isPresent());
  }
}
