package io.acko.application.observer;

import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.spec.ClusterKey;

/** Sees clusters with as much of their surroundings as their next pass needs. */
public final class EnrichingObserver implements ClusterObserver {
  private final ClusterObserver clusters;
  private final UnwatchedResourceReader surveyor;

  public EnrichingObserver(ClusterObserver clusters, UnwatchedResourceReader surveyor) {
    this.clusters = clusters;
    this.surveyor = surveyor;
  }

  @Override
  public ReadResult<ObservedCluster> observe(ClusterKey key) {
    return clusters.observe(key).map(this::surveyed);
  }

  private ObservedCluster surveyed(ObservedCluster cluster) {
    UnwatchedResourceQuery inquiry = UnwatchedResourceQuery.of(cluster);
    return inquiry.isEmpty()
        ? cluster
        : cluster.withSurroundings(surveyor.survey(cluster.resource().key(), inquiry));
  }
}
