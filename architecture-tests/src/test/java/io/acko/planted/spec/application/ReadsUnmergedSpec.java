package io.acko.planted.spec.application;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import java.util.function.Function;

final class ReadsUnmergedSpec {
  Function<ClusterResource, JsonObject> spec() {
    return ClusterResource::rawSpec;
  }
}
