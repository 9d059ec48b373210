package io.acko.domain.plan;

import io.acko.domain.api.Provisional;
import io.acko.domain.spec.ObjectKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The steps of one reconcile, in order. Disruptive steps come last, followed only by the deletion
 * of the disrupted pods or their PVCs. A step is skipped if one of its dependencies did not
 * succeed.
 *
 * <p>Several methods take a list of outcomes. The list has one outcome for each step that has run,
 * in order. A skipped step has no outcome.
 *
 * @param postponed the retries of writes that are still needed but are not part of this plan
 * @param unfinishedWork one entry for each policy that needs a later reconcile. The entry lists the
 *     steps of this plan that the policy depends on
 */
@Provisional(only = {"steps"})
public record ReconcilePlan(
    List<PlannedStep> planned, List<WriteRetry> postponed, List<List<WriteStep>> unfinishedWork) {

  public ReconcilePlan {
    planned = List.copyOf(planned);
    postponed = List.copyOf(postponed);
    unfinishedWork = List.copyOf(unfinishedWork);
    boolean disrupted = false;
    for (PlannedStep one : planned) {
      if (disrupted && !one.step().disrupts() && !deletesPodOrPvc(one.step())) {
        throw new IllegalArgumentException("Disruptive steps must come last in a plan: " + planned);
      }
      disrupted = disrupted || one.step().disrupts();
    }
  }

  /** A step that ran. */
  public record Attempt(PlannedStep planned, StepOutcome outcome) {}

  /** Returns the steps in plan order. */
  public List<WriteStep> steps() {
    return planned.stream().map(PlannedStep::step).toList();
  }

  /** Returns the step to run next, given the outcomes so far. Empty if the plan has ended. */
  public Optional<WriteStep> next(List<StepOutcome> outcomes) {
    return runnable(outcomes).stream().skip(outcomes.size()).findFirst().map(PlannedStep::step);
  }

  /**
   * Returns all steps, with the skipped steps moved to the end. The first outcome then belongs to
   * the first step, the second outcome to the second step, and so on.
   */
  public List<WriteStep> inRunOrder(List<StepOutcome> outcomes) {
    List<PlannedStep> runnable = runnable(outcomes);
    return Stream.concat(runnable.stream(), planned.stream().filter(one -> !runnable.contains(one)))
        .map(PlannedStep::step)
        .toList();
  }

  /** Pairs the outcomes with their steps. */
  public List<Attempt> attempts(List<StepOutcome> outcomes) {
    List<PlannedStep> runnable = runnable(outcomes);
    return IntStream.range(0, Math.min(runnable.size(), outcomes.size()))
        .mapToObj(i -> new Attempt(runnable.get(i), outcomes.get(i)))
        .toList();
  }

  /** Returns the outcomes of all steps that do not match {@code excluded}. */
  public List<StepOutcome> outcomesExcept(
      Predicate<PlannedStep> excluded, List<StepOutcome> outcomes) {
    List<PlannedStep> runnable = runnable(outcomes);
    return IntStream.range(0, outcomes.size())
        .filter(i -> i >= runnable.size() || !excluded.test(runnable.get(i)))
        .mapToObj(outcomes::get)
        .toList();
  }

  /** Returns whether no step has failed, conflicted or been deferred, except optional steps. */
  public boolean succeeded(List<StepOutcome> outcomes) {
    return outcomesExcept(PlannedStep::isOptional, outcomes).stream()
        .allMatch(StepOutcome::succeeded);
  }

  /**
   * Returns whether some work can continue even if a step has failed. This is the case if a policy
   * needs a later reconcile, and all steps that this policy depends on have succeeded.
   */
  public boolean hasIndependentWork(List<StepOutcome> outcomes) {
    List<WriteStep> done =
        attempts(outcomes).stream()
            .filter(attempt -> attempt.outcome().succeeded())
            .map(attempt -> attempt.planned().step())
            .toList();
    return unfinishedWork.stream().anyMatch(done::containsAll);
  }

  /** Returns the steps that are not skipped. A step that has not run yet is assumed to succeed. */
  private List<PlannedStep> runnable(List<StepOutcome> outcomes) {
    List<PlannedStep> runnable = new ArrayList<>();
    List<WriteStep> unsuccessful = new ArrayList<>();
    for (PlannedStep one : planned) {
      if (one.dependencies().stream().anyMatch(unsuccessful::contains)) {
        unsuccessful.add(one.step());
        continue;
      }
      if (runnable.size() < outcomes.size() && !outcomes.get(runnable.size()).succeeded()) {
        unsuccessful.add(one.step());
      }
      runnable.add(one);
    }
    return runnable;
  }

  private static boolean deletesPodOrPvc(WriteStep step) {
    return step instanceof WriteStep.Delete
        && (step.removesPod() || step.target().kind() == ObjectKind.PERSISTENT_VOLUME_CLAIM);
  }
}
