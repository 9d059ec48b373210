package io.acko.adapters.kubernetes;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import java.util.List;

/** A sequence of changes to a StatefulSet. Each starts when the previous one has settled. */
enum StatefulSetScenario {
  ORDERED("OrderedReady", "RollingUpdate", 0, "scale 3, image 2, delete 1, scale 1"),
  PARALLEL("Parallel", "RollingUpdate", 0, "scale 3, image 2, delete 0, scale 1"),
  ON_DELETE("Parallel", "OnDelete", 0, "scale 3, image 2, delete 1, scale 2"),
  PARTITIONED("OrderedReady", "RollingUpdate", 2, "scale 3, image 2, delete 0, scale 2");

  private final String management;
  private final String update;
  private final int partition;
  private final String steps;

  StatefulSetScenario(String management, String update, int partition, String steps) {
    this.management = management;
    this.update = update;
    this.partition = partition;
    this.steps = steps;
  }

  List<String> steps() {
    return List.of(steps.split(", "));
  }

  JsonObject spec(JsonObject template, JsonObject labels) {
    JsonObjectBuilder strategy = JsonObject.build().put("type", update);
    if (partition > 0) {
      strategy.put("rollingUpdate", JsonObject.build().put("partition", partition).build());
    }
    return JsonObject.build()
        .put("replicas", 0)
        .put("serviceName", "set")
        .put("podManagementPolicy", management)
        .put("updateStrategy", strategy.build())
        .put("selector", JsonObject.build().put("matchLabels", labels).build())
        .put("template", template)
        .build();
  }
}
