package io.acko.application.plan;

import io.acko.domain.failure.Failure;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;

/**
 * What a spec would do to a cluster.
 *
 * @param seen the cluster as it was seen, with the stored spec; absent if it is to be created
 * @param next the pass that would follow the change
 * @param then the pass after that one, had the API server taken its steps and nobody acted on them
 *     yet; absent if the first ends where nothing more can be known
 * @param rejection why no pass would do anything about it
 */
public record ChangePreview(
    ClusterKey key,
    Optional<ObservedCluster> seen,
    ClusterSpec wanted,
    ReconcileDecision next,
    Optional<ReconcileDecision> then,
    Optional<Failure> rejection,
    List<ConfigChangeImpact> configuration,
    List<PodImpact> pods,
    List<ChangeRisk> dangers) {
  public ChangePreview {
    configuration = List.copyOf(configuration);
    pods = List.copyOf(pods);
    dangers = List.copyOf(dangers);
  }

  /** Whether running servers may be told another configuration. */
  public boolean isDynamic() {
    return PodImpactAnalyzer.isDynamic(wanted);
  }
}
