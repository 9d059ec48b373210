package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.SortedMap;

/**
 * A cluster that is put to sleep, from the word that nothing speaks against it until all its
 * servers are one cluster again.
 *
 * <p>Who sleeps has not left: its claims are kept, and its pods come back in the same number
 * whatever size is wanted by then.
 *
 * @param replicas how many pods each StatefulSet had
 * @param served the pods whose servers were the cluster; none of them is to take clients alone
 * @param since when it was begun
 */
public record HibernationState(
    SortedMap<String, Integer> replicas, SortedMap<String, Uid> served, Instant since) {
  public HibernationState {
    replicas = ImmutableSortedMap.copyOf(replicas);
    served = ImmutableSortedMap.copyOf(served);
  }

  /** How many pods a StatefulSet gets back; none if it had none. */
  public int replicasOf(String statefulSet) {
    return replicas.getOrDefault(statefulSet, 0);
  }
}
