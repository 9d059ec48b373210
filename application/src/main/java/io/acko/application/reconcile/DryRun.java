package io.acko.application.reconcile;

import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.SuccessorPod;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.PlannedStep;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcilePlan;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.preflight.Preflight;
import io.acko.domain.reconcile.report.RejectedFields;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Checks the objects of a plan with a server-side dry run before the first write. If the API server
 * rejects objects permanently, the operator can then report all rejected objects together, and
 * leaves no change partly applied.
 */
final class DryRun {
  private DryRun() {}

  /**
   * Returns the steps to check. A single object needs no dry run, because its write is atomic. The
   * exception is a preflight pod, which tests a change. It is checked even if it is the only
   * object, because the planner needs to know whether admission refuses it (see {@link
   * #preflightRejections}). So is a StatefulSet with a new pod template, because the API server may
   * accept a template whose pods it rejects (see {@link SuccessorPod#first}).
   */
  static List<WriteStep.Apply> of(ReconcilePlan plan, ObservedCluster observed) {
    List<WriteStep.Apply> objects =
        plan.planned().stream()
            .filter(one -> !one.isOptional())
            .map(PlannedStep::step)
            .filter(WriteStep.Apply.class::isInstance)
            .map(WriteStep.Apply.class::cast)
            .toList();
    return objects.size() > 1
            || objects.stream().map(WriteStep::target).anyMatch(ObjectNames::isPreflightPod)
            || objects.stream().anyMatch(step -> changesPodTemplate(step, observed))
        ? objects
        : List.of();
  }

  private static boolean changesPodTemplate(WriteStep.Apply step, ObservedCluster observed) {
    return !templateHash(step.manifest().body())
        .equals(observed.object(step.target()).flatMap(object -> templateHash(object.body())));
  }

  private static Optional<String> templateHash(JsonObject object) {
    return object.text("spec", "template", "metadata", "annotations", ObjectNames.TEMPLATE_HASH);
  }

  /** Returns the rejections after {@link RejectedFields} has examined each of them. */
  static List<IoResponse.Rejection> explained(
      ReconcileDecision decision, List<IoResponse.Rejection> rejections) {
    return rejections.stream()
        .map(
            one ->
                new IoResponse.Rejection(
                    one.object(), RejectedFields.explain(decision, one.object(), one.failure())))
        .toList();
  }

  /**
   * Returns the steps that must not run after permanent rejections: the rejected objects, and the
   * objects that they depend on. For example, if a StatefulSet is rejected, its ConfigMap is not
   * written either. Otherwise a recreated pod would combine the new configuration with the old pod
   * template.
   */
  static List<WriteStep> excluded(ReconcilePlan plan, List<IoResponse.Rejection> rejections) {
    List<ObjectRef> refs =
        rejections.stream()
            .filter(rejection -> rejection.failure().kind() == FailureKind.PERMANENT)
            .map(IoResponse.Rejection::object)
            .toList();
    List<WriteStep> excluded = new ArrayList<>();
    for (PlannedStep one : plan.planned()) {
      if (refs.contains(one.step().target())) {
        excluded.add(one.step());
        one.dependencies().stream()
            .filter(WriteStep.Apply.class::isInstance)
            .forEach(excluded::add);
      }
    }
    return excluded;
  }

  /**
   * Returns whether the whole plan must be dropped because a StatefulSet cannot be written. The
   * plan is dropped in two cases:
   *
   * <ul>
   *   <li>The cluster is new. The other steps would leave it partly created.
   *   <li>The plan has protective steps, such as the PDB update. They were computed for the
   *       rejected spec.
   * </ul>
   */
  static boolean invalidatesPlan(ReconcileDecision decision, List<WriteStep> excluded) {
    List<PlannedStep> steps = decision.plan().planned();
    boolean affectsPods =
        steps.stream()
            .filter(one -> one.step().target().kind() == ObjectKind.STATEFUL_SET)
            .anyMatch(
                one ->
                    excluded.contains(one.step())
                        || one.dependencies().stream().anyMatch(excluded::contains));
    boolean isNew =
        decision.observed().objects().keySet().stream()
            .noneMatch(ref -> ref.kind() == ObjectKind.STATEFUL_SET);
    return affectsPods
        && (isNew || steps.stream().anyMatch(one -> one.role() == PlannedStep.Role.PROTECTIVE));
  }

  /** Combines the permanent rejections. Transient ones are left for the real write to report. */
  static Optional<Failure> permanent(List<IoResponse.Rejection> rejections) {
    List<IoResponse.Rejection> permanent =
        rejections.stream()
            .filter(rejection -> rejection.failure().kind() == FailureKind.PERMANENT)
            .toList();
    String all =
        permanent.stream()
            .map(rejection -> rejection.object() + ": " + rejection.failure().message())
            .collect(Collectors.joining(" | "));
    return permanent.stream()
        .findFirst()
        .map(first -> new Failure.Rejected(first.failure().reason(), all));
  }

  /**
   * Returns why admission refused each preflight pod (a pod that tests a change), by pod name. The
   * planner can then try a pod with other resource requests.
   */
  static Map<String, Failure> preflightRejections(List<IoResponse.Rejection> rejections) {
    return rejections.stream()
        .filter(one -> ObjectNames.isPreflightPod(one.object()))
        .filter(one -> Preflight.isRefusal(one.failure()))
        .collect(Collectors.toMap(one -> one.object().name(), IoResponse.Rejection::failure));
  }
}
