package io.acko.domain.state.storage;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.Step;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Claims of local storage whose volume went with its Kubernetes node. Their pod waits for ever: no
 * other node reaches the volume, and the StatefulSet gives each next pod the same claims.
 *
 * <p>Only those of a class that the user lets go at a restart, {@code deleteLocalStorageOnRestart},
 * and only if it is known that no node reaches the volume: a node that is shut or does not answer
 * is still there, and may come back with the records.
 */
public final class LostLocalPvcs {
  private static final String WHY =
      "no node reaches its volume any more, and deleteLocalStorageOnRestart says that it may go";

  private LostLocalPvcs() {}

  /** Whether a pod waits for such a volume. */
  public static boolean hold(ObservedCluster observed, ObservedPod pod) {
    return !of(observed, pod).isEmpty();
  }

  /** The deletion of those that keep a pod from being placed. */
  public static List<Step> release(ObservedCluster observed, ObservedPod pod) {
    return of(observed, pod).stream().map(claim -> LocalPvcs.remove(claim, WHY)).toList();
  }

  private static List<Pvc> of(ObservedCluster observed, ObservedPod pod) {
    return pod.awaitsNode()
        ? LocalPvcs.of(observed, List.of(pod.name())).stream()
            .filter(claim -> isOutOfReach(observed, claim))
            .toList()
        : List.of();
  }

  private static boolean isOutOfReach(ObservedCluster observed, Pvc claim) {
    return claim
        .volumeName()
        .flatMap(
            volume -> Optional.ofNullable(observed.kubernetes().surroundings().reach().get(volume)))
        .flatMap(Reading::known)
        .filter(Set::isEmpty)
        .isPresent();
  }
}
