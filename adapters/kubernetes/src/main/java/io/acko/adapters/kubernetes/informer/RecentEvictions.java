package io.acko.adapters.kubernetes.informer;

import io.acko.adapters.kubernetes.read.PodMapper;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Member;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Remembers evicted pods, because a pod can terminate and be gone between two reconciles. */
final class RecentEvictions {
  /**
   * The maximum number of remembered pods. A pod is needed only until the next status write of its
   * cluster.
   */
  private static final int CAPACITY = 1000;

  private final SequencedSet<Uid> pods = new LinkedHashSet<>();

  /** Records the pod if it terminates because of an eviction. */
  synchronized void observe(Pod pod) {
    if (pod.getMetadata().getDeletionTimestamp() == null || !PodMapper.isEvicted(pod)) {
      return;
    }
    pods.add(new Uid(pod.getMetadata().getUid()));
    if (pods.size() > CAPACITY) {
      pods.removeFirst();
    }
  }

  /** Returns the evicted pods that the status still lists as members of the Aerospike cluster. */
  synchronized Set<Uid> membersOf(ClusterStatus status) {
    return status.members().values().stream()
        .map(Member::pod)
        .filter(pods::contains)
        .collect(Collectors.toSet());
  }
}
