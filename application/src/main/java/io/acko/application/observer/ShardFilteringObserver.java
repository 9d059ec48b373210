package io.acko.application.observer;

import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import java.util.function.Predicate;

/**
 * Reports clusters outside this operator's shard as not found.
 *
 * @param shard whether a cluster currently belongs to this shard
 */
public record ShardFilteringObserver(ClusterObserver clusters, Predicate<ClusterKey> shard)
    implements ClusterObserver {

  @Override
  public ReadResult<ObservedCluster> observe(ClusterKey key) {
    ReadResult<ObservedCluster> result = clusters.observe(key);
    // Checked after the read, so that a cluster that had already left the shard is never returned.
    return result instanceof ReadResult.Found && !shard.test(key)
        ? new ReadResult.NotFound<>()
        : result;
  }
}
