package io.acko.domain.spec;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Optional;

/**
 * Merges the scheduling settings and resources of a template into a spec. The template fills only
 * the fields that are missing or empty in the spec.
 *
 * @param template the template's spec
 */
record TemplatePodMerge(JsonObject template, ObjectNames names) {
  private static final List<String> SCHEDULING =
      List.of("tolerations", "topologySpreadConstraints", "podManagementPolicy");

  JsonObject mergeInto(JsonObject spec) {
    JsonValue own = spec.get("podSpec").orElse(JsonObject.EMPTY);
    if (!own.isEmpty() && !(own instanceof JsonObject)) {
      return spec;
    }
    JsonObject pod = own.asMap();
    JsonObject scheduling = template.map("scheduling");
    for (String field : SCHEDULING) {
      pod = orElse(pod, field, scheduling.get(field));
    }
    JsonObject affinity = pod.map("affinity");
    // Without a rule, the pods of a new cluster would require their own machines.
    if (names.defaults().separatesPods()
        && scheduling.has("podAntiAffinityLevel", "none")
        && affinity.map("podAntiAffinity").isEmpty()
        && !pod.isTrue("hostNetwork")) {
      pod = orElse(pod, "multiPodPerHost", Optional.of(JsonValue.of(true)));
    }
    affinity = orElse(affinity, "nodeAffinity", scheduling.get("nodeAffinity"));
    affinity = orElse(affinity, "podAntiAffinity", antiAffinity(scheduling));
    pod = affinity.isEmpty() ? pod : pod.with("affinity", affinity);
    JsonObject server =
        orElse(pod.map("aerospikeContainer"), "resources", template.get("resources"));
    pod = server.isEmpty() ? pod : pod.with("aerospikeContainer", server);
    return pod.equals(own.asMap()) ? spec : spec.with("podSpec", pod);
  }

  /** Returns the preferred or required anti-affinity between the cluster's pods. */
  private Optional<JsonValue> antiAffinity(JsonObject scheduling) {
    JsonObject term =
        JsonObject.build()
            .put("topologyKey", "kubernetes.io/hostname")
            .put(
                "labelSelector", JsonObject.of("matchLabels", JsonObject.ofTexts(names.selector())))
            .build();
    JsonObject weighted =
        JsonObject.build().put("weight", 100).put("podAffinityTerm", term).build();
    return switch (scheduling.text("podAntiAffinityLevel").orElse("")) {
      case "required" -> Optional.of(list("requiredDuringSchedulingIgnoredDuringExecution", term));
      case "preferred" ->
          Optional.of(list("preferredDuringSchedulingIgnoredDuringExecution", weighted));
      case "" ->
          scheduling.isEmpty() || names.defaults().separatesPods()
              ? Optional.empty()
              : Optional.of(list("preferredDuringSchedulingIgnoredDuringExecution", weighted));
      default -> Optional.empty();
    };
  }

  private static JsonValue list(String kind, JsonObject term) {
    return JsonObject.of(kind, JsonArray.of(term));
  }

  private static JsonObject orElse(JsonObject map, String field, Optional<JsonValue> other) {
    boolean unset =
        map.get(field).stream()
            .allMatch(value -> value.isEmpty() || value.equals(JsonValue.of("")));
    return unset && other.filter(value -> !value.isEmpty()).isPresent()
        ? map.with(field, other.get())
        : map;
  }
}
