package io.acko.domain.policy.resources;

import io.acko.domain.disruption.DisruptionGuard;
import io.acko.domain.disruption.SafetyResult;
import io.acko.domain.manifest.PvcManifest;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.scaleup.StalePvcCheck;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.storage.VolumeInitState;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps the claims of pods, takes away those that pods have left for good, and lets those be
 * emptied that a person hands to other pods.
 */
public final class PvcPolicy implements ReconcilePolicy {
  private static final String WHY = "its pod has left for good, and cascadeDelete says so";

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    ClusterPvcs claims = ClusterPvcs.of(situation.observed());
    RackTopology formation = RackTopology.of(situation.observed());
    List<Step> kept = keep(situation.observed());
    List<Pvc> left =
        claims.all().stream().filter(claim -> isLeft(situation, formation, claim)).toList();
    List<Step> discarded = discard(situation, formation);
    boolean over = (!left.isEmpty() || !discarded.isEmpty()) && isOver(situation);
    Stream<Step> gone =
        Stream.concat(
            PendingPvcDeletions.of(situation).stream(),
            over ? Stream.concat(remove(left), discarded.stream()) : Stream.of());
    return PolicyResult.of(Stream.concat(kept.stream(), gone).toList());
  }

  private static List<Step> keep(ObservedCluster observed) {
    return ClusterPvcs.of(observed).all().stream()
        .filter(claim -> hasPod(observed, claim) && !claim.object().terminating())
        .flatMap(claim -> keep(observed.resource(), claim).stream())
        .toList();
  }

  /** What earlier pods left and a person lets others have is to be emptied for them. */
  private static List<Step> discard(ReconcileContext situation, RackTopology formation) {
    return formation.sets().stream()
        .filter(set -> set.isSettled() && set.held() < set.target())
        .flatMap(
            set ->
                IntStream.range(set.held(), set.target())
                    .filter(i -> situation.observed().pod(set.name() + "-" + i).isEmpty())
                    .mapToObj(i -> StalePvcCheck.discards(situation.observed(), rack(set), i)))
        .flatMap(discards -> discards.entrySet().stream())
        .map(discard -> discard(discard.getKey(), discard.getValue()))
        .toList();
  }

  private static Rack rack(RackStatefulSet set) {
    return set.wanted().orElse(Rack.IMPLICIT);
  }

  private static Step discard(ObservedObject claim, VolumeInitState state) {
    return new Step.Annotate(
        claim.ref(),
        ObjectNames.VOLUME_STATE,
        state.text(),
        new WritePrecondition(claim.uid(), claim.version()));
  }

  private static Optional<Step> keep(ClusterResource resource, Pvc claim) {
    Manifest wanted = PvcManifest.of(resource, claim);
    return wanted.isHeldBy(claim.object())
        ? Optional.empty()
        : Optional.of(new Step.Apply(wanted, Optional.of(claim.object().uid())));
  }

  private static Stream<Step> remove(List<Pvc> left) {
    return left.stream().map(PvcPolicy::remove);
  }

  private static Step remove(Pvc claim) {
    ObservedObject object = claim.object();
    return new Step.Delete(
        object.ref(), new WritePrecondition(object.uid(), object.version()), WHY);
  }

  /** Nobody may need it any more: nobody is on his way out or back, and all are at rest. */
  private static boolean isOver(ReconcileContext situation) {
    return situation.ledger().disruption().scaleDown().isEmpty()
        && situation.ledger().disruption().scaleDownRollback().isEmpty()
        && DisruptionGuard.rest(situation.observed(), situation.ledger(), situation.now())
            instanceof SafetyResult.Safe;
  }

  private static boolean isLeft(ReconcileContext situation, RackTopology formation, Pvc claim) {
    ClusterSpec spec = situation.spec();
    return !claim.object().terminating()
        && claim.isMarkedBy(situation.resource().uid())
        && !hasPod(situation.observed(), claim)
        && claim.goesWithItsPod(spec)
        && isToldToGo(spec, formation, claim);
  }

  /**
   * Its StatefulSet was told to do without its pod, or has gone with its rack; who sleeps stays.
   */
  private static boolean isToldToGo(ClusterSpec spec, RackTopology formation, Pvc claim) {
    Optional<RackStatefulSet> set = formation.set(claim.rack());
    return set.map(one -> one.isSettled() && claim.ordinal() >= one.held())
        .orElseGet(() -> spec.rack(claim.rack()).isEmpty());
  }

  private static boolean hasPod(ObservedCluster observed, Pvc claim) {
    return observed.pod(claim.pod()).isPresent();
  }
}
