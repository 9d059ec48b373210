package io.acko.domain.concern.validation;

import io.acko.domain.concern.Concern;
import io.acko.domain.concern.Situation;
import io.acko.domain.concern.Verdict;
import io.acko.domain.failure.Finding;
import java.util.List;

/** Fails the reconcile permanently if the spec violates a validation rule. */
public final class SpecValidationPolicy implements Concern {

  @Override
  public Verdict examine(Situation situation) {
    List<Finding> violations =
        situation.judged().violations(isRunning(situation)).stream().distinct().toList();
    return violations.isEmpty() ? new Verdict.Satisfied() : Verdict.reject(violations);
  }

  private static boolean isRunning(Situation situation) {
    return situation.spec().racks().stream()
        .anyMatch(rack -> situation.owned(situation.names().statefulSet(rack.id())).isPresent());
  }
}
