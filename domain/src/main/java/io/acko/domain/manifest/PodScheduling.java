package io.acko.domain.manifest;

import static io.acko.domain.manifest.Fragments.append;

import io.acko.domain.cluster.ClusterSpec;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.cluster.Rack;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import java.util.List;

/**
 * Builds the affinity of a rack's pods: the user's, plus the rack's placement, the node block list
 * and {@code multiPodPerHost}. ACKO lets some of these replace others; here they are combined.
 */
final class PodScheduling {

  private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

  private PodScheduling() {}

  static MapValue affinity(ObjectNames names, ClusterSpec spec, Rack rack) {
    List<MapValue> placement =
        rack.placement().entrySet().stream()
            .map(label -> requirement(label.getKey(), "In", label.getValue()))
            .toList();
    // The hostname label can differ from the node name, and a field requirement takes one value.
    List<MapValue> blocked =
        spec.blockedMachines().stream()
            .map(node -> requirement("metadata.name", "NotIn", node))
            .toList();
    MapValue affinity = rack.podOverrides().affinity().orElse(spec.pod().affinity());
    affinity = require(affinity, "matchExpressions", placement);
    affinity = require(affinity, "matchFields", blocked);
    return spec.pod().multiPodPerHost() ? affinity : withOnePodPerHost(affinity, names);
  }

  /** Adds requirements to every required node selector term, because terms are alternatives. */
  private static MapValue require(MapValue affinity, String field, List<MapValue> requirements) {
    if (requirements.isEmpty()) {
      return affinity;
    }
    MapValue node = affinity.map("nodeAffinity");
    List<MapValue> terms = node.map(REQUIRED).list("nodeSelectorTerms").maps();
    List<MapValue> extended =
        (terms.isEmpty() ? List.of(MapValue.EMPTY) : terms)
            .stream().map(term -> append(term, field, requirements)).toList();
    MapValue required = node.map(REQUIRED).with("nodeSelectorTerms", ListValue.of(extended));
    return affinity.with("nodeAffinity", node.with(REQUIRED, required));
  }

  private static MapValue withOnePodPerHost(MapValue affinity, ObjectNames names) {
    MapValue term =
        MapValue.of("topologyKey", Rack.HOSTNAME_LABEL)
            .with("labelSelector", Fragments.podSelector(names));
    return affinity.with(
        "podAntiAffinity", append(affinity.map("podAntiAffinity"), REQUIRED, List.of(term)));
  }

  private static MapValue requirement(String key, String operator, String value) {
    return MapValue.build()
        .put("key", key)
        .put("operator", operator)
        .put("values", Fragments.strings(value))
        .build();
  }
}
