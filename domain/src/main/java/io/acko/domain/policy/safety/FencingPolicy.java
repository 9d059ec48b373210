package io.acko.domain.policy.safety;

import io.acko.domain.disruption.DisruptionProgress;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.OperatorState;
import io.acko.domain.status.PendingDisruption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives another version to every object that a withdrawn announcement named. */
public final class FencingPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    OperatorState ledger = situation.ledger();
    List<Step> steps =
        ledger.disruption().cancelled().stream()
            .flatMap(one -> named(one, situation.observed()))
            .distinct()
            .flatMap(ref -> seen(situation, ref).map(seen -> revoke(ref, seen)).stream())
            .toList();
    return steps.isEmpty()
        ? new PolicyResult.InSync()
        : new PolicyResult.Apply(
            steps,
            Optional.empty(),
            Optional.of(ledger.withDisruption(state -> state.withCancelled(List.of()))));
  }

  /** A repair may begin with the claims of its pod. */
  private static Stream<ObjectRef> named(PendingDisruption given, ObservedCluster observed) {
    Stream<ObjectRef> claims =
        ClusterPvcs.of(observed).all().stream()
            .filter(
                claim ->
                    given.type() instanceof DisruptionType.Repair
                        && given.pods().containsKey(claim.pod()))
            .map(claim -> claim.object().ref());
    return Stream.concat(claims, DisruptionProgress.untouched(given, observed).stream());
  }

  private static Optional<WritePrecondition> seen(ReconcileContext situation, ObjectRef ref) {
    return ref.kind() == ObjectKind.POD
        ? situation
            .observed()
            .pod(ref.name())
            .map(pod -> new WritePrecondition(pod.uid(), pod.version()))
        : situation
            .observed()
            .object(ref)
            .map(one -> new WritePrecondition(one.uid(), one.version()));
  }

  /** The version that is ended is the value, so that the write always changes something. */
  private static Step revoke(ObjectRef ref, WritePrecondition seen) {
    return new Step.Annotate(ref, ObjectNames.REVOKED_VERSION, seen.version().text(), seen);
  }
}
