package io.acko.adapters.kubernetes.informer;

import io.acko.adapters.crd.mapping.PodMapping;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Member;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Remembers how pods were deleted, because a pod can be gone between two reconciles. */
final class RecentDeletions {
  /**
   * The maximum number of remembered pods of each kind. A pod is needed only until the next status
   * write of its cluster.
   */
  private static final int CAPACITY = 1000;

  private final SequencedSet<Uid> evicted = new LinkedHashSet<>();
  private final SequencedSet<Uid> forced = new LinkedHashSet<>();

  /** Records the pod if it terminates because of an eviction or of a forced deletion. */
  synchronized void observe(Pod before, Pod after) {
    if (after.getMetadata().getDeletionTimestamp() == null) {
      return;
    }
    ObservedPod pod = PodMapping.read(after);
    if (pod.readiness().evicted()) {
      remember(evicted, pod);
    }
    boolean isKilled = pod.forceDeleted() && !pod.server().isKnownToBeDown();
    // The kubelet ends every graceful deletion with a forced one, so only the first request counts.
    if (before.getMetadata().getDeletionTimestamp() == null && isKilled) {
      remember(forced, pod);
    }
  }

  /** Returns the evicted pods that the status still lists as members of the Aerospike cluster. */
  synchronized Set<Uid> evictedMembersOf(ClusterStatus status) {
    return membersOf(status, evicted);
  }

  /** Like {@link #evictedMembersOf}, for the pods that were deleted without a grace period. */
  synchronized Set<Uid> forceDeletedMembersOf(ClusterStatus status) {
    return membersOf(status, forced);
  }

  private static void remember(SequencedSet<Uid> pods, ObservedPod pod) {
    pods.add(pod.uid());
    if (pods.size() > CAPACITY) {
      pods.removeFirst();
    }
  }

  private static Set<Uid> membersOf(ClusterStatus status, Set<Uid> pods) {
    return status.members().values().stream()
        .map(Member::pod)
        .filter(pods::contains)
        .collect(Collectors.toSet());
  }
}
