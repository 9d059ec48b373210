package io.acko.application.observer;

import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import java.util.Optional;

/** Adds the operator's own image to each observed cluster. */
public final class OperatorImageObserver implements ClusterObserver {
  private final ClusterObserver clusters;
  private final String image;

  public OperatorImageObserver(ClusterObserver clusters, String image) {
    this.clusters = clusters;
    this.image = image;
  }

  @Override
  public ReadResult<ObservedCluster> observe(ClusterKey key) {
    return clusters.observe(key).map(cluster -> cluster.withOperatorImage(Optional.of(image)));
  }
}
