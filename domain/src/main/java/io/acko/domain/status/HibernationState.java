package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.SortedMap;

/**
 * The state of a hibernation, which stops all pods of a cluster. The state is kept from the
 * operator's decision to stop the pods until the Aerospike cluster has formed again.
 *
 * <p>Hibernated nodes do not count as lost. Their PVCs are kept, and the same number of pods
 * returns even if {@code spec.size} has changed.
 *
 * @param replicas the replica count of each StatefulSet before hibernation
 * @param memberPods the pods that were cluster members. During the resume, each waits for the
 *     others before it becomes ready
 * @param startTime when hibernation started
 */
public record HibernationState(
    SortedMap<String, Integer> replicas, SortedMap<String, Uid> memberPods, Instant startTime) {
  public HibernationState {
    replicas = ImmutableSortedMap.copyOf(replicas);
    memberPods = ImmutableSortedMap.copyOf(memberPods);
  }

  /** Returns the replica count to restore for a StatefulSet; 0 if none is recorded. */
  public int replicasOf(String statefulSet) {
    return replicas.getOrDefault(statefulSet, 0);
  }
}
