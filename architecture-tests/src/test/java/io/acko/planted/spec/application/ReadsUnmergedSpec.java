package io.acko.planted.spec.application;

import io.acko.domain.document.MapValue;
import io.acko.domain.observation.ClusterResource;
import java.util.function.Function;

final class ReadsUnmergedSpec {
  Function<ClusterResource, MapValue> spec() {
    return ClusterResource::written;
  }
}
