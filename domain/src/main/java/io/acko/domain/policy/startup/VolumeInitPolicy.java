package io.acko.domain.policy.startup;

import io.acko.domain.observation.CopiedRack;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedVolumeInit;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Storage;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeInitMethod;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.InitializedPods;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.storage.VolumeInitMarker;
import io.acko.domain.state.storage.VolumeInitState;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Erases a volume once before its first use, and then lets the server start. A new volume is erased
 * with {@code initMethod}, and a reused one with {@code wipeMethod}. The Go operator, in contrast,
 * erases volumes at every pod start (F060 in faults-of-other-operators.md).
 *
 * <p>The pod's init container waits for a command from the operator. Before sending one, the
 * operator writes the pod's UID to each of its PVCs, with a UID and version precondition. The
 * server may start only when all PVCs are marked as in use. After a stale read, a crash or a race
 * with a second operator, the worst result is thus a rejected write or a volume that is not erased.
 * A PVC whose state is missing or unreadable may hold data, and is never erased.
 *
 * <p>A pod in {@link InitializedPods} can also start while the operator is down. If the PVC of such
 * a pod was replaced, the PVC may therefore hold data although it is still marked as new. In that
 * case the command makes the init container keep the volume if it has been used (ADR 0069).
 */
public final class VolumeInitPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    ClusterPvcs pvcs = context.pvcs();
    RackTopology topology = context.topology();
    List<WriteStep> steps = new ArrayList<>();
    for (ObservedPod pod : context.observed().pods()) {
      if (!pod.terminating() && CopiedRack.awaitedBy(context.observed(), pod).isEmpty()) {
        topology
            .forPod(pod.name())
            .ifPresent(set -> steps.addAll(prepare(context.observed(), pvcs, set, pod)));
      }
    }
    return PolicyResult.of(steps);
  }

  private static List<WriteStep> prepare(
      ObservedCluster observed, ClusterPvcs pvcs, RackStatefulSet set, ObservedPod pod) {
    Optional<VolumeInitMarker> mark = VolumeInitMarker.on(set.object());
    List<Pvc> marked =
        pvcs.all().stream()
            .filter(pvc -> pvc.pod().equals(pod.name()) && !pvc.object().terminating())
            .filter(pvc -> mark.filter(one -> one.volumes().contains(pvc.volume())).isPresent())
            .toList();
    Stream<WriteStep> states = marked.stream().flatMap(pvc -> state(observed, pvc, pod).stream());
    boolean complete = marked.size() == mark.map(one -> one.volumes().size()).orElse(0);
    return Stream.concat(
            states, complete ? command(observed, set, marked, pod).stream() : Stream.of())
        .toList();
  }

  private static Optional<WriteStep> state(ObservedCluster observed, Pvc pvc, ObservedPod pod) {
    return progress(observed, pvc, pod)
        .next(pod)
        .map(next -> WriteStep.Annotate.of(pvc.object(), ObjectNames.VOLUME_STATE, next.text()));
  }

  private static Optional<WriteStep> command(
      ObservedCluster observed, RackStatefulSet set, List<Pvc> pvcs, ObservedPod pod) {
    List<VolumeInitStateMachine> volumes =
        pvcs.stream().map(pvc -> progress(observed, pvc, pod)).toList();
    int threads = set.rack().map(observed.spec()::storageOf).orElse(Storage.NONE).cleanupThreads();
    return VolumeInitCommand.next(pod, volumes, threads)
        .map(command -> WriteStep.Annotate.of(pod, ObjectNames.VOLUME_INIT_COMMAND, command));
  }

  private static VolumeInitStateMachine progress(
      ObservedCluster observed, Pvc pvc, ObservedPod pod) {
    ClusterSpec spec = observed.spec();
    return new VolumeInitStateMachine(
        pvc.volume(),
        VolumeInitState.of(pvc.object()),
        method(spec, pvc, Volume::init),
        method(spec, pvc, Volume::wipe),
        InitializedPods.listed(observed, pvc.rack()).contains(pod.name()) && !isFirstPod(pvc, pod));
  }

  /**
   * Returns whether the pod was created so soon after the PVC that it must be the PVC's first user.
   * A pod starts without the operator's command only after a timeout, so no earlier pod can have
   * started in such a short time.
   */
  private static boolean isFirstPod(Pvc pvc, ObservedPod pod) {
    Duration margin = StartupFiles.OPERATOR_TIMEOUT.dividedBy(2);
    return pvc.object()
        .creationTime()
        .map(created -> created.plus(margin))
        .flatMap(limit -> pod.volumes().flatMap(ObservedVolumeInit::podCreated).map(limit::isAfter))
        .orElse(false);
  }

  /** A volume that is no longer in the spec is not erased. */
  private static VolumeInitMethod method(
      ClusterSpec spec, Pvc pvc, Function<Volume, VolumeInitMethod> which) {
    return pvc.volumeIn(spec).map(which).orElse(VolumeInitMethod.NONE);
  }
}
