package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An observation in which all Aerospike nodes formed one cluster without migrations.
 *
 * @param clusterKey the key that all nodes reported; it changes with every membership change
 * @param pods the UIDs of the member pods, by name
 * @param since when this state was first observed
 * @param replicas the effective replication factor of each namespace that all nodes had
 * @param containers the ID of each server container, by pod name
 */
public record StableClusterSnapshot(
    String clusterKey,
    SortedMap<String, Uid> pods,
    Instant since,
    SortedMap<String, Integer> replicas,
    SortedMap<String, String> containers) {
  public StableClusterSnapshot {
    pods = ImmutableSortedMap.copyOf(pods);
    replicas = ImmutableSortedMap.copyOf(replicas);
    containers = ImmutableSortedMap.copyOf(containers);
  }

  /** Creates a snapshot of the membership only. */
  public StableClusterSnapshot(String clusterKey, SortedMap<String, Uid> pods, Instant since) {
    this(clusterKey, pods, since, new TreeMap<>(), new TreeMap<>());
  }

  /** Returns the server that ran in a member pod; empty if the pod was not a member. */
  public Optional<RecordedServer> server(String pod) {
    return Optional.ofNullable(pods.get(pod))
        .map(uid -> new RecordedServer(uid, Optional.ofNullable(containers.get(pod))));
  }

  /**
   * Returns the {@code spec.replicas} that a StatefulSet needs to run all its pods in this
   * snapshot.
   */
  public int replicasOf(String statefulSet) {
    return replicasFor(pods.keySet(), statefulSet);
  }

  /** Returns the highest ordinal of the StatefulSet among these pods plus one; 0 if it has none. */
  static int replicasFor(Collection<String> pods, String statefulSet) {
    String prefix = statefulSet + "-";
    int replicas = 0;
    for (String pod : pods) {
      // An ordinal has one digit, because of the limit on the cluster's size.
      if (pod.length() == prefix.length() + 1 && pod.startsWith(prefix)) {
        int ordinal = pod.charAt(prefix.length()) - '0';
        replicas = ordinal < ClusterSpec.MAX_SIZE ? Math.max(replicas, ordinal + 1) : replicas;
      }
    }
    return replicas;
  }

  /** Returns whether both have the same cluster key and pods. */
  public boolean isSameAs(StableClusterSnapshot other) {
    return clusterKey.equals(other.clusterKey) && pods.equals(other.pods);
  }
}
