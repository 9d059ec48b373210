package io.acko.domain.manifest;

import static io.acko.domain.manifest.ManifestFragments.append;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.PodSeparation;
import java.util.List;

/**
 * Builds the affinity of a rack's pods. It combines the user's affinity with the rack's placement,
 * the node block list and the {@link PodSeparation}. The Go operator lets some of these settings
 * replace others instead.
 */
final class PodScheduling {

  private static final String REQUIRED = SchedulingConstraints.REQUIRED;

  private PodScheduling() {}

  static JsonObject affinity(ObjectNames names, ClusterSpec spec, Rack rack) {
    List<JsonObject> placement =
        rack.placement().entrySet().stream()
            .map(label -> requirement(label.getKey(), "In", label.getValue()))
            .toList();
    // Match the node's name, because its hostname label can differ. Each node needs its own
    // requirement, because a field requirement takes only one value.
    List<JsonObject> blocked =
        spec.blockedNodes().stream()
            .map(node -> requirement("metadata.name", "NotIn", node))
            .toList();
    JsonObject affinity = rack.podOverrides().affinity().orElse(spec.pod().affinity());
    affinity = require(affinity, "matchExpressions", placement);
    affinity = require(affinity, "matchFields", blocked);
    if (names.defaults().protectsPods() && !spec.spreadsPods(rack)) {
      JsonArray apart =
          JsonArray.of(prefer(names, Rack.HOSTNAME_LABEL, 100), prefer(names, Rack.ZONE_LABEL, 50));
      affinity = affinity.with("podAntiAffinity", JsonObject.of(PodSeparation.PREFERRED, apart));
    }
    PodSeparation separation = new PodSeparation(names, spec);
    return separation.isRequired(rack) ? keptApart(affinity, separation.term()) : affinity;
  }

  /**
   * Adds requirements to every required node selector term, because a Kubernetes node has to match
   * only one of the terms.
   */
  private static JsonObject require(
      JsonObject affinity, String field, List<JsonObject> requirements) {
    if (requirements.isEmpty()) {
      return affinity;
    }
    JsonObject node = affinity.map("nodeAffinity");
    List<JsonObject> terms = node.map(REQUIRED).list("nodeSelectorTerms").maps();
    List<JsonObject> extended =
        (terms.isEmpty() ? List.of(JsonObject.EMPTY) : terms)
            .stream().map(term -> append(term, field, requirements)).toList();
    JsonObject required = node.map(REQUIRED).with("nodeSelectorTerms", JsonArray.of(extended));
    return affinity.with("nodeAffinity", node.with(REQUIRED, required));
  }

  private static JsonObject keptApart(JsonObject affinity, JsonObject term) {
    return affinity.with(
        "podAntiAffinity", append(affinity.map("podAntiAffinity"), REQUIRED, List.of(term)));
  }

  private static JsonObject prefer(ObjectNames names, String label, int weight) {
    return JsonObject.build()
        .put("weight", weight)
        .put("podAffinityTerm", apart(names, label))
        .build();
  }

  private static JsonObject apart(ObjectNames names, String label) {
    return JsonObject.of("topologyKey", label)
        .with("labelSelector", ManifestFragments.podSelector(names));
  }

  static JsonObject requirement(String key, String operator, String value) {
    return JsonObject.build()
        .put("key", key)
        .put("operator", operator)
        .put("values", ManifestFragments.strings(value))
        .build();
  }
}
