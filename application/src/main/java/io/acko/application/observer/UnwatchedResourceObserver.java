package io.acko.application.observer;

import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.manifest.AdmittedClients;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.RecordedDefaults;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.policy.preflight.Preflight;
import io.acko.domain.policy.preflight.SchedulingCheck;
import io.acko.domain.policy.preflight.SuccessorCheck;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.state.topology.PendingPods;

/** Adds the unwatched resources (Nodes, PVs, Events, Prometheus objects) that a reconcile needs. */
public final class UnwatchedResourceObserver implements ClusterObserver {
  private final ClusterObserver clusters;
  private final UnwatchedResourceReader unwatched;

  public UnwatchedResourceObserver(ClusterObserver clusters, UnwatchedResourceReader unwatched) {
    this.clusters = clusters;
    this.unwatched = unwatched;
  }

  @Override
  public ReadResult<ObservedCluster> observe(ClusterKey key) {
    return clusters.observe(key).map(this::enriched);
  }

  private ObservedCluster enriched(ObservedCluster cluster) {
    UnwatchedResourceQuery query =
        SchedulingCheck.addTo(
            SuccessorCheck.addTo(
                new PendingPods(cluster).addTo(UnwatchedResourceQuery.of(cluster)), cluster),
            cluster);
    if (!cluster.pods().isEmpty()) {
      // Read all PDBs, so that the status can report a second PDB that selects these pods and
      // blocks their eviction.
      query = query.withSelectorsOf(ObjectKind.POD_DISRUPTION_BUDGET);
    }
    query = Preflight.addTo(AdmittedClients.addTo(query, cluster), cluster);
    if (!RecordedDefaults.isNew(cluster)) {
      return with(query, cluster);
    }
    // The defaults of a new cluster depend on whether Kubernetes is a single machine.
    ObservedCluster complete = with(query.withNodeAddresses(), cluster);
    return complete.withResource(complete.resource().withDefaults(RecordedDefaults.of(complete)));
  }

  private ObservedCluster with(UnwatchedResourceQuery query, ObservedCluster cluster) {
    return query.isEmpty()
        ? cluster
        : cluster.withUnwatched(unwatched.read(cluster.resource().key(), query));
  }
}
