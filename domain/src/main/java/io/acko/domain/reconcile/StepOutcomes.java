package io.acko.domain.reconcile;

import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.plan.PlannedStep;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcilePlan;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.reconcile.report.RejectedFields;
import io.acko.domain.spec.ObjectNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Queries over the outcomes of a plan's steps. */
final class StepOutcomes {
  private StepOutcomes() {}

  /** Returns the failure for the circuit breaker. A permanent one takes precedence. */
  static Optional<Failure> failure(List<StepOutcome> outcomes) {
    return outcomes.stream()
        .flatMap(outcome -> outcome.countedFailure().stream())
        .min(Comparator.comparing(failure -> failure.kind() != FailureKind.PERMANENT));
  }

  /** Returns the outcomes after {@link RejectedFields} has examined each failure. */
  static List<StepOutcome> explained(ReconcileDecision decision, List<StepOutcome> outcomes) {
    List<WriteStep> steps = decision.plan().inRunOrder(outcomes);
    List<StepOutcome> explained = new ArrayList<>(outcomes);
    for (int i = 0; i < Math.min(steps.size(), outcomes.size()); i++) {
      if (outcomes.get(i) instanceof StepOutcome.Failed(Failure failure)) {
        Failure cause = RejectedFields.explain(decision, steps.get(i).target(), failure);
        explained.set(i, new StepOutcome.Failed(cause));
      }
    }
    return explained;
  }

  /** Returns the outcomes that concern the cluster as a whole, which excludes monitoring. */
  static List<StepOutcome> withoutMonitoring(
      ReconcileDecision decision, List<StepOutcome> outcomes) {
    return decision
        .plan()
        .outcomesExcept(step -> step.role() == PlannedStep.Role.MONITORING, outcomes);
  }

  static boolean hasConflict(List<StepOutcome> outcomes) {
    return outcomes.stream().anyMatch(StepOutcome.Conflict.class::isInstance);
  }

  /**
   * Returns the target and the error of the first step that failed or was deferred. The text is
   * used to report that the running pods are not fully protected. A step for a preflight pod is
   * ignored, because it does not affect that protection.
   */
  static Optional<String> describeFailure(ReconcileDecision decision, List<StepOutcome> outcomes) {
    List<WriteStep> steps = decision.plan().inRunOrder(outcomes);
    for (int i = 0; i < Math.min(steps.size(), outcomes.size()); i++) {
      if (ObjectNames.isPreflightPod(steps.get(i).target())) {
        continue;
      }
      if (outcomes.get(i) instanceof StepOutcome.Failed(Failure failure)) {
        return Optional.of(steps.get(i).target() + ": " + failure.message());
      }
      if (outcomes.get(i) instanceof StepOutcome.Deferred(String message, var _, _)) {
        return Optional.of(message);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether the plan has fences and all of them were written. When the operator cancels a
   * pod restart or removal, its request may still be on its way. A fence is an annotation that
   * changes the target's resourceVersion, so that the request fails.
   */
  static boolean fenced(ReconcileDecision decision, List<StepOutcome> outcomes) {
    List<WriteStep> steps = decision.plan().inRunOrder(outcomes);
    List<Integer> fences =
        IntStream.range(0, steps.size())
            .filter(i -> steps.get(i) instanceof WriteStep.Annotate annotate && annotate.isFence())
            .boxed()
            .toList();
    return !fences.isEmpty()
        && fences.stream()
            .allMatch(i -> i < outcomes.size() && outcomes.get(i) instanceof StepOutcome.Done);
  }

  static boolean removedPod(ReconcileDecision decision, List<StepOutcome> outcomes) {
    List<WriteStep> steps = decision.plan().inRunOrder(outcomes);
    return IntStream.range(0, outcomes.size())
        .anyMatch(
            i ->
                outcomes.get(i) instanceof StepOutcome.Done
                    && steps.get(i) instanceof WriteStep.RestartPod);
  }

  /** Returns whether an info command of the plan was not sent or has not succeeded. */
  static boolean lacksInfoResponse(ReconcileDecision decision, List<StepOutcome> outcomes) {
    List<WriteStep> steps = decision.plan().inRunOrder(outcomes);
    return IntStream.range(0, steps.size())
        .filter(i -> steps.get(i) instanceof WriteStep.SendInfoCommands)
        .anyMatch(i -> i >= outcomes.size() || !outcomes.get(i).succeeded());
  }

  /** Returns the answers of the nodes that have rejected a value of the spec, by pod name. */
  static SortedMap<String, String> rejections(
      ReconcileDecision decision, List<StepOutcome> outcomes) {
    SortedMap<String, String> answers = new TreeMap<>();
    for (ReconcilePlan.Attempt attempt : decision.plan().attempts(outcomes)) {
      if (attempt.planned().role() == PlannedStep.Role.REQUIRED
          && attempt.planned().step() instanceof WriteStep.SendInfoCommands commands
          && attempt.outcome() instanceof StepOutcome.Deferred answer
          && answer.rejected()) {
        commands.nodes().forEach(node -> answers.put(node.pod(), answer.message()));
      }
    }
    return answers;
  }
}
