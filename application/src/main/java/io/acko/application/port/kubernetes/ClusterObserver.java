package io.acko.application.port.kubernetes;

import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;

/** Sees a cluster's resource and objects, without asking its servers; answers from caches only. */
public interface ClusterObserver {

  /**
   * Returns the cluster's current state. The result is not found if the resource does not exist or
   * belongs to another shard, and unknown while the caches are not synced. Never throws.
   */
  ReadResult<ObservedCluster> observe(ClusterKey key);
}
