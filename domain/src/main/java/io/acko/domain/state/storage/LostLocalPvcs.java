package io.acko.domain.state.storage;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds local PVCs whose volume was lost with its Kubernetes node. Their pod stays Pending forever,
 * because every replacement gets the same PVCs.
 *
 * <p>This applies only with {@code deleteLocalStorageOnRestart}, and only if it is known that no
 * Kubernetes node can access the volume. A cordoned or unreachable node still exists and may return
 * with its data.
 */
public final class LostLocalPvcs {
  private static final String WHY =
      "no Kubernetes node can access its volume and deleteLocalStorageOnRestart is true";

  private LostLocalPvcs() {}

  /** Returns whether the pod waits for a lost volume. */
  public static boolean block(ObservedCluster observed, ObservedPod pod) {
    return !of(observed, pod).isEmpty();
  }

  /** Returns the first pod that waits for a lost volume. */
  public static Optional<ObservedPod> firstBlockedPod(ObservedCluster observed) {
    return observed.pods().stream().filter(pod -> block(observed, pod)).findFirst();
  }

  /** Returns the steps that delete the pod's lost PVCs. */
  public static List<WriteStep> release(ObservedCluster observed, ObservedPod pod) {
    return of(observed, pod).stream()
        .<WriteStep>map(pvc -> WriteStep.Delete.of(pvc.object(), WHY))
        .toList();
  }

  /** Returns the pod's PVCs whose volume is lost. */
  public static List<Pvc> of(ObservedCluster observed, ObservedPod pod) {
    return pod.awaitsNode()
        ? LocalPvcs.of(observed, List.of(pod.name())).stream()
            .filter(pvc -> isOutOfReach(observed, pvc))
            .toList()
        : List.of();
  }

  private static boolean isOutOfReach(ObservedCluster observed, Pvc pvc) {
    return pvc.volumeName()
        .flatMap(volume -> Optional.ofNullable(observed.unwatched().volumeNodes().get(volume)))
        .flatMap(Reading::known)
        .filter(Set::isEmpty)
        .isPresent();
  }
}
