package io.acko.domain.policy.startup;

import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Storage;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeInitMethod;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.storage.VolumeInitMarker;
import io.acko.domain.state.storage.VolumeInitState;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lets each pod that waits for it have its volumes, emptied where that is due. */
public final class VolumeInitPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    ClusterPvcs claims = ClusterPvcs.of(situation.observed());
    RackTopology formation = RackTopology.of(situation.observed());
    List<Step> steps = new ArrayList<>();
    for (ObservedPod pod : situation.observed().pods()) {
      if (!pod.terminating()) {
        formation
            .setOf(pod.name())
            .ifPresent(set -> steps.addAll(prepare(situation.spec(), claims, set, pod)));
      }
    }
    return PolicyResult.of(steps);
  }

  private static List<Step> prepare(
      ClusterSpec spec, ClusterPvcs claims, RackStatefulSet set, ObservedPod pod) {
    Optional<VolumeInitMarker> mark = VolumeInitMarker.on(set.object());
    List<Pvc> marked =
        claims.all().stream()
            .filter(claim -> claim.pod().equals(pod.name()) && !claim.object().terminating())
            .filter(claim -> mark.filter(one -> one.volumes().contains(claim.volume())).isPresent())
            .toList();
    Stream<Step> states = marked.stream().flatMap(claim -> state(spec, claim, pod).stream());
    boolean complete = marked.size() == mark.map(one -> one.volumes().size()).orElse(0);
    return Stream.concat(states, complete ? order(spec, set, marked, pod).stream() : Stream.of())
        .toList();
  }

  private static Optional<Step> state(ClusterSpec spec, Pvc claim, ObservedPod pod) {
    return handover(spec, claim)
        .next(pod)
        .map(
            next ->
                new Step.Annotate(
                    claim.object().ref(),
                    ObjectNames.VOLUME_STATE,
                    next.text(),
                    new WritePrecondition(claim.object().uid(), claim.object().version())));
  }

  private static Optional<Step> order(
      ClusterSpec spec, RackStatefulSet set, List<Pvc> claims, ObservedPod pod) {
    List<VolumeInitProgress> volumes = claims.stream().map(claim -> handover(spec, claim)).toList();
    int threads = storage(spec, set).cleanupThreads();
    return VolumeInitCommand.next(pod, volumes, threads)
        .map(
            order ->
                new Step.Annotate(
                    new ObjectRef(ObjectKind.POD, pod.name()),
                    ObjectNames.VOLUME_ORDER,
                    order,
                    new WritePrecondition(pod.uid(), pod.version())));
  }

  private static Storage storage(ClusterSpec spec, RackStatefulSet set) {
    return set.wanted().map((Rack rack) -> spec.storageOf(rack)).orElse(Storage.NONE);
  }

  private static VolumeInitProgress handover(ClusterSpec spec, Pvc claim) {
    return new VolumeInitProgress(
        claim.volume(),
        VolumeInitState.of(claim.object()),
        method(spec, claim, Volume::init),
        method(spec, claim, Volume::wipe));
  }

  /** What nobody knows any more how to empty is left as it is. */
  private static VolumeInitMethod method(
      ClusterSpec spec, Pvc claim, Function<Volume, VolumeInitMethod> which) {
    return claim.volumeIn(spec).map(which).orElse(VolumeInitMethod.NONE);
  }
}
