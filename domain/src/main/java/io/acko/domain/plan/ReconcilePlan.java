package io.acko.domain.plan;

import io.acko.domain.spec.ObjectKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The steps of one reconcile, in order. Disruptive steps come last, followed only by the deletion
 * of the disrupted pods' PVCs.
 *
 * @param independent the steps that still run after an earlier step did not succeed
 */
public record ReconcilePlan(List<WriteStep> steps, List<WriteStep> independent) {

  public ReconcilePlan {
    steps = List.copyOf(steps);
    independent = List.copyOf(independent);
    boolean disrupted = false;
    for (WriteStep step : steps) {
      if (disrupted && !step.disrupts() && !deletesPvc(step)) {
        throw new IllegalArgumentException("Disruptive steps must come last in a plan: " + steps);
      }
      disrupted = disrupted || step.disrupts();
    }
  }

  /** Returns the step to run next, given the outcomes so far. Empty if the plan has ended. */
  public Optional<WriteStep> next(List<StepOutcome> outcomes) {
    boolean blocked = !succeeded(outcomes);
    return inRunOrder(outcomes).stream()
        .skip(outcomes.size())
        .findFirst()
        .filter(step -> !blocked || independent.contains(step));
  }

  /** Returns all steps, ordered so that each outcome has the index of its step. */
  public List<WriteStep> inRunOrder(List<StepOutcome> outcomes) {
    List<WriteStep> ordered = new ArrayList<>(steps);
    firstBlocking(outcomes)
        .ifPresent(
            i ->
                ordered
                    .subList(Math.min(i + 1, steps.size()), steps.size())
                    .sort(Comparator.comparing(step -> !independent.contains(step))));
    return ordered;
  }

  /** Returns whether no step has failed, conflicted or been deferred, except best-effort steps. */
  public boolean succeeded(List<StepOutcome> outcomes) {
    return firstBlocking(outcomes).isEmpty();
  }

  private OptionalInt firstBlocking(List<StepOutcome> outcomes) {
    return IntStream.range(0, outcomes.size())
        .filter(i -> i >= steps.size() || !steps.get(i).isBestEffort())
        .filter(i -> !(outcomes.get(i) instanceof StepOutcome.Done))
        .filter(i -> !(outcomes.get(i) instanceof StepOutcome.Unchanged))
        .findFirst();
  }

  private static boolean deletesPvc(WriteStep step) {
    return step instanceof WriteStep.Delete
        && step.target().kind() == ObjectKind.PERSISTENT_VOLUME_CLAIM;
  }
}
