package io.acko.adapters.kubernetes.write;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.application.port.kubernetes.ForceRetryRequester;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;

/**
 * Requests an immediate retry by annotating the AerospikeCluster with a merge patch. This is a user
 * action, so the process does not need to be the leader.
 */
public final class KubernetesForceRetryRequester implements ForceRetryRequester {
  private final RestClient api;
  private final KubernetesFailureMapper mapper;

  public KubernetesForceRetryRequester(RestClient api, KubernetesFailureMapper mapper) {
    this.api = api;
    this.mapper = mapper;
  }

  @Override
  public StepOutcome annotate(ClusterKey key, ForceRetryAnnotation token) {
    JsonObject annotations = JsonObject.EMPTY.with(token.annotation(), JsonValue.of(token.value()));
    JsonObject patch =
        JsonObject.EMPTY.with("metadata", JsonObject.EMPTY.with("annotations", annotations));
    return mapper.write(
        () -> api.patch(ApiPath.of(key), RestClient.ContentType.MERGE_PATCH, patch));
  }
}
