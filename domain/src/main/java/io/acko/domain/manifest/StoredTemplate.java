package io.acko.domain.manifest;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.stream.Stream;

/**
 * Updates a stored pod template that has {@link OlderScripts}. It takes from the desired template
 * only what no script depends on: the labels, the annotations, the placement and the resources.
 */
public final class StoredTemplate {
  private static final List<String> PLACEMENT =
      List.of(
          "affinity",
          "tolerations",
          "nodeSelector",
          "topologySpreadConstraints",
          "priorityClassName",
          "imagePullSecrets");

  /** The annotations that say what a pod's containers do, and so stay as they are. */
  private static final List<String> ANNOTATIONS_OF_CONTAINERS =
      List.of(
          ObjectNames.TEMPLATE_HASH, ObjectNames.VOLUME_INIT_ID, ObjectNames.READINESS_GATE_STATE);

  private StoredTemplate() {}

  static JsonObject updated(JsonObject stored, PodTemplate desired) {
    JsonObject metadata = desired.metadata(desired.spec().pod().metadata());
    JsonObject annotations = metadata.map("annotations");
    for (String name : ANNOTATIONS_OF_CONTAINERS) {
      annotations = withFieldOf(stored.map("metadata").map("annotations"), annotations, name);
    }
    // The result has no fixed hash, because the stored one does not cover a new placement.
    return JsonObject.of("spec", withPlacementOf(desired.podSpec(), stored.map("spec")))
        .with("metadata", metadata.with("annotations", annotations));
  }

  /** Returns whether a stored template can take the change from one template to the other. */
  public static boolean canFollow(PodTemplate before, PodTemplate after) {
    JsonObject podSpec = after.podSpec();
    return withPlacementOf(podSpec, before.podSpec()).equals(podSpec)
        && before.spec().pod().readinessGate() == after.spec().pod().readinessGate();
  }

  private static JsonObject withPlacementOf(JsonObject source, JsonObject podSpec) {
    JsonObject placed = podSpec;
    for (String field : PLACEMENT) {
      placed = withFieldOf(source, placed, field);
    }
    for (String list : List.of("initContainers", "containers")) {
      Stream<JsonObject> containers =
          podSpec.objects(list).map(container -> withResourcesOf(source.objects(list), container));
      placed = placed.with(list, JsonArray.of(containers.toList()));
    }
    return placed;
  }

  private static JsonObject withResourcesOf(Stream<JsonObject> sources, JsonObject container) {
    return sources
        .filter(source -> source.text("name").equals(container.text("name")))
        .findFirst()
        .map(source -> withFieldOf(source, container, "resources"))
        .orElse(container);
  }

  private static JsonObject withFieldOf(JsonObject source, JsonObject target, String field) {
    return source.get(field).map(value -> target.with(field, value)).orElse(target.without(field));
  }
}
