package io.acko.application.observer;

import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import java.util.function.Predicate;

/** Sees the clusters of one shard; for its passes there are no others. */
public final class ShardFilteringObserver implements ClusterObserver {
  private final ClusterObserver clusters;
  private final Predicate<ClusterKey> shard;

  /**
   * @param shard whether a cluster belongs to it, as far as is known now
   */
  public ShardFilteringObserver(ClusterObserver clusters, Predicate<ClusterKey> shard) {
    this.clusters = clusters;
    this.shard = shard;
  }

  @Override
  public ReadResult<ObservedCluster> observe(ClusterKey key) {
    ReadResult<ObservedCluster> sighting = clusters.observe(key);
    // After the look, so that no cluster is seen that had been given away before.
    return sighting instanceof ReadResult.Found && !shard.test(key)
        ? new ReadResult.NotFound<>()
        : sighting;
  }
}
