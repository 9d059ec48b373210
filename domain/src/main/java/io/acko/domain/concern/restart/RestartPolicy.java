package io.acko.domain.concern.restart;

import io.acko.domain.claim.StrandedClaims;
import io.acko.domain.cluster.ObjectKind;
import io.acko.domain.cluster.ObjectRef;
import io.acko.domain.concern.Concern;
import io.acko.domain.concern.DisruptionPlanner;
import io.acko.domain.concern.Situation;
import io.acko.domain.concern.Verdict;
import io.acko.domain.decision.Precondition;
import io.acko.domain.decision.Step;
import io.acko.domain.disruption.DisruptionRequest;
import io.acko.domain.ledger.RestartReason;
import io.acko.domain.observation.ObservedPod;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Brings every pod to what the user wants now, as far as the gate lets it. */
public final class RestartPolicy implements Concern {

  @Override
  public Verdict examine(Situation situation) {
    Rollout rollout = Rollout.of(situation.observed(), situation.ledger());
    Optional<ObservedPod> broken = rollout.broken().filter(pod -> isToBeMended(situation, pod));
    if (broken.isPresent()) {
      return repair(situation, rollout, broken.get());
    }
    // Who sleeps, or is to, takes up what is wanted on waking.
    List<ObservedPod> next = situation.resource().rests() ? List.of() : rollout.next();
    return next.isEmpty() ? new Verdict.Satisfied() : restart(situation, rollout, next);
  }

  /** While a cluster wakes only who is down is mended: the others wait for it. */
  private static boolean isToBeMended(Situation situation, ObservedPod pod) {
    return situation.ledger().hibernation().isEmpty() || pod.server().isKnownToBeDown();
  }

  private static Verdict restart(Situation situation, Rollout rollout, List<ObservedPod> pods) {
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

  private static Verdict repair(Situation situation, Rollout rollout, ObservedPod pod) {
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
                StrandedClaims.release(situation.observed(), pod).stream(),
                Stream.of(
                    guarded
                        ? DisruptionPlanner.restartStep(situation, pod, reason.text())
                        : remove(pod, reason)))
            .toList());
  }

  private static Step remove(ObservedPod pod, RestartReason reason) {
    return new Step.Remove(
        new ObjectRef(ObjectKind.POD, pod.name()),
        new Precondition(pod.uid(), pod.version()),
        "does not serve; " + reason.text());
  }
}
