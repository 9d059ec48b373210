package io.acko.application.port.kubernetes;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;

/** Reads an AerospikeCluster and its Kubernetes objects. Does not query the Aerospike nodes. */
@Provisional
public interface ClusterObserver {

  /**
   * Returns the cluster's current state. The result is {@code NotFound} if the resource does not
   * exist, and {@code Unknown} while the caches are not synced. Never throws.
   */
  ReadResult<ObservedCluster> observe(ClusterKey key);
}
