package io.acko.domain.observation;

/** One node's response to {@code cluster-stable}. */
public sealed interface ClusterStability {

  /** The cluster has the requested size, no migrations and no missing partitions. */
  record Stable(int size, String key) implements ClusterStability {}

  /** The cluster has a different size, is migrating or is changing. */
  record Unstable(String why) implements ClusterStability {}
}
