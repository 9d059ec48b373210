package io.acko.domain.reconciliation;

import io.acko.domain.decision.Decision;
import io.acko.domain.decision.Step;
import io.acko.domain.decision.StepOutcome;
import io.acko.domain.failure.Failure;
import java.util.List;
import java.util.Optional;

/** What the outcomes of the steps of a plan say together. */
final class Outcomes {
  private Outcomes() {}

  static Optional<Failure> failure(List<StepOutcome> outcomes) {
    return outcomes.stream()
        .filter(StepOutcome.Failed.class::isInstance)
        .map(outcome -> ((StepOutcome.Failed) outcome).failure())
        .findFirst();
  }

  static boolean isSuperseded(List<StepOutcome> outcomes) {
    return outcomes.stream().anyMatch(StepOutcome.Superseded.class::isInstance);
  }

  /** Whether a plan has orders for servers and gave none: one that is given is taken or put off. */
  static boolean endedBeforeItsOrders(Decision decision, List<StepOutcome> outcomes) {
    List<Step> steps = decision.plan().inRunOrder(outcomes);
    int first = (int) steps.stream().takeWhile(step -> !(step instanceof Step.Instruct)).count();
    return first < steps.size()
        && outcomes.stream()
            .skip(first)
            .allMatch(
                one -> one instanceof StepOutcome.Failed || one instanceof StepOutcome.Superseded);
  }
}
