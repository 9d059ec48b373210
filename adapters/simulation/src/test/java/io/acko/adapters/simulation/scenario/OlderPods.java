package io.acko.adapters.simulation.scenario;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.manifest.AgentRuntime;
import io.acko.domain.manifest.OlderScripts;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns a pod into one like those of earlier operators. */
final class OlderPods {
  private OlderPods() {}

  /** Returns the pod without the start script and the migration agent. */
  static JsonObject withoutScripts(JsonObject pod) {
    List<JsonObject> containers =
        pod.map("spec")
            .objects("containers")
            .map(container -> without(container, "env", OlderScripts.MIGRATIONS_VARIABLE))
            .map(container -> without(container, "volumeMounts", ObjectNames.MIGRATION_HOLD_VOLUME))
            .map(container -> without(container, "volumeMounts", ObjectNames.AGENT_CONTAINER))
            .toList();
    JsonObject spec = without(pod.map("spec"), "initContainers", ObjectNames.AGENT_CONTAINER);
    return pod.with("spec", spec.with("containers", JsonArray.of(containers)));
  }

  /** Returns the pod or pod template as 0.2.0 built it, but with empty scripts. */
  static JsonObject withoutAgent(JsonObject pod) {
    if (!AgentRuntime.isIn(pod.map("spec"))) {
      return pod;
    }
    JsonObject spec = without(pod.map("spec"), "initContainers", ObjectNames.AGENT_CONTAINER);
    spec = without(spec, "volumes", ObjectNames.AGENT_CONTAINER);
    for (String list : List.of("initContainers", "containers")) {
      spec = spec.with(list, JsonArray.of(spec.objects(list).map(OlderPods::withScripts).toList()));
    }
    return pod.with("spec", spec);
  }

  private static JsonObject withScripts(JsonObject container) {
    JsonObject older = without(container, "volumeMounts", ObjectNames.AGENT_CONTAINER);
    if (container.has("name", ObjectNames.VOLUMES_CONTAINER)) {
      String script = PodPaths.inConfigMap(PersistedKey.VOLUMES_SCRIPT.key());
      return older.with("command", JsonArray.of(JsonValue.of("bash"), JsonValue.of(script)));
    }
    if (!container.has("name", ObjectNames.SERVER_CONTAINER)) {
      return older;
    }
    Stream<JsonObject> scripts =
        Stream.of(OlderScripts.MIGRATIONS_VARIABLE, OlderScripts.SURPLUS_VARIABLE)
            .map(name -> JsonObject.of("name", name));
    return older.with("env", JsonArray.of(Stream.concat(older.objects("env"), scripts).toList()));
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
