package io.acko.adapters.kubernetes.write;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.GuardedJsonPatch;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.application.port.kubernetes.ClusterEditor;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ClusterKey;

/** Replaces the spec with a JSON Patch that tests the UID and resource version. */
public final class KubernetesClusterEditor implements ClusterEditor {
  private final RestClient api;
  private final KubernetesFailureMapper mapper;

  public KubernetesClusterEditor(RestClient api, KubernetesFailureMapper mapper) {
    this.api = api;
    this.mapper = mapper;
  }

  @Override
  public StepOutcome edit(ClusterKey key, WritePrecondition seen, JsonObject spec) {
    JsonValue patch = GuardedJsonPatch.ofVersion(seen).add("/spec", spec).build();
    return mapper.write(() -> api.patch(ApiPath.of(key), RestClient.ContentType.JSON_PATCH, patch));
  }
}
