package io.acko.domain.policy.rollout;

import io.acko.domain.disruption.DisruptionRequest;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.policy.DisruptionPlanner;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.storage.LostLocalPvcs;
import io.acko.domain.status.RestartReason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Brings every pod to what the user wants now, as far as the gate lets it. */
public final class RollingRestartPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    RollingRestartPlan rollout = RollingRestartPlan.of(situation.observed(), situation.ledger());
    Optional<ObservedPod> broken = rollout.broken().filter(pod -> isToBeMended(situation, pod));
    if (broken.isPresent()) {
      return repair(situation, rollout, broken.get());
    }
    // Who sleeps, or is to, takes up what is wanted on waking.
    List<ObservedPod> next = situation.resource().rests() ? List.of() : rollout.next();
    return next.isEmpty() ? new PolicyResult.InSync() : restart(situation, rollout, next);
  }

  /** While a cluster wakes only who is down is mended: the others wait for it. */
  private static boolean isToBeMended(ReconcileContext situation, ObservedPod pod) {
    return situation.ledger().hibernation().isEmpty() || pod.server().isKnownToBeDown();
  }

  private static PolicyResult restart(
      ReconcileContext situation, RollingRestartPlan rollout, List<ObservedPod> pods) {
    List<String> names = pods.stream().map(ObservedPod::name).toList();
    RestartReason reason = rollout.reason(pods.getFirst());
    return DisruptionPlanner.plan(
        situation,
        DisruptionRequest.restart(names, reason),
        "the restart of " + String.join(", ", names),
        pods.stream()
            .map(pod -> DisruptionPlanner.restartStep(situation, pod, reason.text()))
            .toList());
  }

  private static PolicyResult repair(
      ReconcileContext situation, RollingRestartPlan rollout, ObservedPod pod) {
    RestartReason reason = rollout.reason(pod);
    // A budget guards what serves. Where all is down, or nothing else is there, it would keep it
    // so.
    boolean guarded =
        !pod.server().isKnownToBeDown()
            && situation.hasEverComeTogether()
            && rollout.hasOthersThan(pod);
    return DisruptionPlanner.plan(
        situation,
        DisruptionRequest.repair(pod.name(), reason),
        "the repair of " + pod.name(),
        Stream.concat(
                LostLocalPvcs.release(situation.observed(), pod).stream(),
                Stream.of(
                    guarded
                        ? DisruptionPlanner.restartStep(situation, pod, reason.text())
                        : remove(pod, reason)))
            .toList());
  }

  private static Step remove(ObservedPod pod, RestartReason reason) {
    return new Step.Delete(
        new ObjectRef(ObjectKind.POD, pod.name()),
        new WritePrecondition(pod.uid(), pod.version()),
        "does not serve; " + reason.text());
  }
}
