package io.acko.domain.concern.revocation;

import io.acko.domain.claim.Claims;
import io.acko.domain.cluster.ObjectKind;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.cluster.ObjectRef;
import io.acko.domain.concern.Concern;
import io.acko.domain.concern.Situation;
import io.acko.domain.concern.Verdict;
import io.acko.domain.decision.Precondition;
import io.acko.domain.decision.Step;
import io.acko.domain.disruption.Undertakings;
import io.acko.domain.ledger.DisruptionType;
import io.acko.domain.ledger.Ledger;
import io.acko.domain.ledger.Undertaking;
import io.acko.domain.observation.ObservedCluster;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives another version to every object that a withdrawn announcement named. */
public final class RevocationPolicy implements Concern {

  @Override
  public Verdict examine(Situation situation) {
    Ledger ledger = situation.ledger();
    List<Step> steps =
        ledger.disruption().cancelled().stream()
            .flatMap(one -> named(one, situation.observed()))
            .distinct()
            .flatMap(ref -> seen(situation, ref).map(seen -> revoke(ref, seen)).stream())
            .toList();
    return steps.isEmpty()
        ? new Verdict.Satisfied()
        : new Verdict.Act(
            steps,
            Optional.empty(),
            Optional.of(ledger.withDisruption(state -> state.withCancelled(List.of()))));
  }

  /** A repair may begin with the claims of its pod. */
  private static Stream<ObjectRef> named(Undertaking given, ObservedCluster observed) {
    Stream<ObjectRef> claims =
        Claims.of(observed).all().stream()
            .filter(
                claim ->
                    given.type() instanceof DisruptionType.Repair
                        && given.pods().containsKey(claim.pod()))
            .map(claim -> claim.object().ref());
    return Stream.concat(claims, Undertakings.untouched(given, observed).stream());
  }

  private static Optional<Precondition> seen(Situation situation, ObjectRef ref) {
    return ref.kind() == ObjectKind.POD
        ? situation
            .observed()
            .pod(ref.name())
            .map(pod -> new Precondition(pod.uid(), pod.version()))
        : situation.observed().object(ref).map(one -> new Precondition(one.uid(), one.version()));
  }

  /** The version that is ended is the value, so that the write always changes something. */
  private static Step revoke(ObjectRef ref, Precondition seen) {
    return new Step.Annotate(ref, ObjectNames.REVOKED_VERSION, seen.version().text(), seen);
  }
}
