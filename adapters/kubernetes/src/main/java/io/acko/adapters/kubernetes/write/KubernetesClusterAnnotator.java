package io.acko.adapters.kubernetes.write;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiServer;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.application.port.ClusterAnnotator;
import io.acko.domain.breaker.RetryToken;
import io.acko.domain.cluster.ClusterKey;
import io.acko.domain.decision.StepOutcome;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;

/**
 * Puts a wish on the resource as a merge patch, which needs no lease: a user's, not the leader's.
 */
public final class KubernetesClusterAnnotator implements ClusterAnnotator {
  private final ApiServer api;
  private final KubernetesFailureMapper mapper;

  public KubernetesClusterAnnotator(ApiServer api, KubernetesFailureMapper mapper) {
    this.api = api;
    this.mapper = mapper;
  }

  @Override
  public StepOutcome annotate(ClusterKey key, RetryToken token) {
    MapValue annotations = MapValue.EMPTY.with(token.annotation(), Value.of(token.value()));
    MapValue patch =
        MapValue.EMPTY.with("metadata", MapValue.EMPTY.with("annotations", annotations));
    return mapper.write(() -> api.patch(ApiPath.of(key), ApiServer.Form.MERGE_PATCH, patch));
  }
}
