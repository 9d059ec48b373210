package io.acko.adapters.simulation.scenario;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.MigrationAgent;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Optional;

/** Turns a pod into one like those of the Go operator. */
final class OlderPods {
  private OlderPods() {}

  /** Returns the pod without the start script and the migration agent. */
  static JsonObject withoutScripts(JsonObject pod) {
    List<JsonObject> containers =
        pod.map("spec")
            .objects("containers")
            .map(container -> without(container, "env", MigrationAgent.VARIABLE))
            .map(container -> without(container, "volumeMounts", ObjectNames.MIGRATION_HOLD_VOLUME))
            .toList();
    JsonObject spec = without(pod.map("spec"), "initContainers", ObjectNames.AGENT_CONTAINER);
    return pod.with("spec", spec.with("containers", JsonArray.of(containers)));
  }

  private static JsonObject without(JsonObject container, String list, String name) {
    return container.with(
        list,
        JsonArray.of(
            container
                .objects(list)
                .filter(one -> !one.text("name").equals(Optional.of(name)))
                .toList()));
  }
}
