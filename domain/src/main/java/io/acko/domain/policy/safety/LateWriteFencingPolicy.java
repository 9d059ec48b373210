package io.acko.domain.policy.safety;

import io.acko.domain.disruption.facts.OrderedPodCreation;
import io.acko.domain.disruption.tracking.DisruptionProgress;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.PersistedOperatorState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes sure that a cancelled restart or removal of a pod cannot still happen.
 *
 * <p>The request that deletes a pod can be delayed indefinitely, for example in a frozen operator
 * process. The API server does not check whether the sender is still the leader. The request could
 * therefore delete one pod while the next leader is restarting another.
 *
 * <p>The policy annotates the targets of the cancelled disruption. That changes their {@code
 * resourceVersion}, so the delayed request fails its precondition. This is called fencing (ADR
 * 0047).
 */
public final class LateWriteFencingPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    PersistedOperatorState storedState = context.operatorState();
    List<WriteStep> steps =
        storedState.journal().cancelled().stream()
            .flatMap(one -> named(one, context.observed()))
            .distinct()
            .flatMap(ref -> seen(context, ref).map(seen -> fence(ref, seen)).stream())
            .toList();
    return steps.isEmpty()
        ? new PolicyResult.InSync()
        : new PolicyResult.Apply(
            steps,
            Optional.empty(),
            Optional.of(
                storedState.withJournal(
                    journal -> journal.without(journal.cancelled()::contains))));
  }

  /**
   * Returns the objects to fence. Besides the usual targets, these are the PVCs of a repair and the
   * pod of an {@code OrderedReady} scale-down, because the operator may delete those directly.
   */
  private static Stream<ObjectRef> named(Disruption cancelled, ObservedCluster observed) {
    Stream<ObjectRef> pvcs =
        ClusterPvcs.of(observed).all().stream()
            .filter(
                pvc ->
                    cancelled.type() instanceof DisruptionType.Repair
                        && cancelled.pods().containsKey(pvc.pod()))
            .map(pvc -> pvc.object().ref());
    Stream<ObjectRef> pods =
        cancelled.pods().keySet().stream()
            .filter(_ -> cancelled.isScaleDown() && OrderedPodCreation.applies(observed))
            .map(pod -> new ObjectRef(ObjectKind.POD, pod));
    return Stream.concat(
        Stream.concat(pvcs, pods),
        DisruptionProgress.remainingTargets(cancelled, observed).stream());
  }

  private static Optional<WritePrecondition> seen(ReconcileContext context, ObjectRef ref) {
    return ref.kind() == ObjectKind.POD
        ? context.observed().pod(ref.name()).map(WritePrecondition::of)
        : context.observed().object(ref).map(WritePrecondition::of);
  }

  /**
   * Uses the object's current version as the annotation's value, so that the write always changes
   * the object.
   */
  private static WriteStep fence(ObjectRef ref, WritePrecondition seen) {
    return new WriteStep.Annotate(ref, ObjectNames.FENCED_VERSION, seen.version().text(), seen);
  }
}
