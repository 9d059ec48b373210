package io.acko.adapters.kubernetes;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.ObjectNames;

/** StatefulSet fixtures. */
public final class StatefulSets {
  private StatefulSets() {}

  public static Manifest of(ClusterResource owner) {
    JsonObject labels = JsonObject.ofTexts(owner.names().selector());
    JsonObject container =
        JsonObject.build().put("name", ObjectNames.SERVER_CONTAINER).put("image", "a:1").build();
    JsonObject spec =
        JsonObject.build()
            .put("replicas", 0)
            .put("serviceName", owner.key().name())
            .put("selector", JsonObject.EMPTY.with("matchLabels", labels))
            .put(
                "template",
                JsonObject.build()
                    .put("metadata", JsonObject.EMPTY.with("labels", labels))
                    .put("spec", JsonObject.EMPTY.with("containers", JsonArray.of(container)))
                    .build())
            .build();
    return Manifest.owned(
        owner,
        owner.names().statefulSet(0),
        owner.names().labels(),
        JsonObject.EMPTY,
        JsonObject.EMPTY.with("spec", spec));
  }
}
