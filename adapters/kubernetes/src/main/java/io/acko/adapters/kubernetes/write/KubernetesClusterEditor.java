package io.acko.adapters.kubernetes.write;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiServer;
import io.acko.adapters.kubernetes.client.JsonPatch;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.application.port.ClusterEditor;
import io.acko.domain.cluster.ClusterKey;
import io.acko.domain.decision.Precondition;
import io.acko.domain.decision.StepOutcome;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;

/** Patches a cluster as a JSON patch that first tests the version that was seen. */
public final class KubernetesClusterEditor implements ClusterEditor {
  private final ApiServer api;
  private final KubernetesFailureMapper mapper;

  public KubernetesClusterEditor(ApiServer api, KubernetesFailureMapper mapper) {
    this.api = api;
    this.mapper = mapper;
  }

  @Override
  public StepOutcome edit(ClusterKey key, Precondition seen, MapValue spec) {
    Value patch = JsonPatch.ofVersion(seen).add("/spec", spec).build();
    return mapper.write(() -> api.patch(ApiPath.of(key), ApiServer.Form.JSON_PATCH, patch));
  }
}
