package io.acko.domain.observation;

/** One node's response to {@code cluster-stable}. */
public sealed interface ClusterStableResponse {

  /** The cluster has the requested size, no migrations and no missing partitions. */
  record Stable(int size, String key) implements ClusterStableResponse {}

  /** The cluster has a different size, is migrating or is changing. */
  record Unstable(String why) implements ClusterStableResponse {}
}
