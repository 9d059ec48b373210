package io.acko.domain.disruption;

import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides whether a pod that never started had a predecessor that joined the cluster. A node that
 * joins and leaves during the migrations is in no stable snapshot, but may have received the only
 * replica of a partition.
 */
final class PodHistory {
  /**
   * The StatefulSet controller creates a pod right after its PVCs. No pod can start, receive a
   * partition and be replaced within this time.
   */
  private static final Duration CREATED_TOGETHER = Duration.ofSeconds(3);

  private PodHistory() {}

  /** Returns false only if the observation proves that the pod's volumes received no records. */
  static boolean mayHaveStoredRecords(SafetyContext context, String name) {
    Optional<StableClusterSnapshot> stable = context.operatorState().disruption().lastStable();
    Optional<Instant> created = context.pod(name).flatMap(ObservedPod::creationTime);
    return stable
            .filter(one -> hasSameKey(context, one) || isBefore(created, one.since()))
            .isEmpty()
        && !EphemeralStorageCheck.hasOnlyPvcs(
            context.topology(),
            name,
            ref -> context.observed().object(ref).map(pvc -> isUnused(pvc, created)).orElse(true));
  }

  /** Every node that joins changes the cluster key. */
  private static boolean hasSameKey(SafetyContext context, StableClusterSnapshot stable) {
    return stable.pods().keySet().stream()
        .map(pod -> context.observed().clusterKey(pod))
        .anyMatch(key -> key.is(stable.clusterKey()));
  }

  private static boolean isUnused(ObservedObject pvc, Optional<Instant> podCreated) {
    return EphemeralStorageCheck.isUnbound(pvc)
        || pvc.creationTime()
            .filter(time -> isBefore(podCreated, time.plus(CREATED_TOGETHER)))
            .isPresent();
  }

  private static boolean isBefore(Optional<Instant> time, Instant limit) {
    return time.filter(limit::isAfter).isPresent();
  }
}
