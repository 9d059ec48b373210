package io.acko.domain.spec;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonObject;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Labels and annotations that the user adds to an object that the operator creates. */
public record CustomMetadata(SortedMap<String, String> labels, JsonObject annotations) {

  /** No labels and no annotations. */
  public static final CustomMetadata NONE = read(JsonObject.EMPTY);

  /** The keys, and their values, with which service meshes leave a pod out. */
  private static final Map<String, Set<String>> MESH_OPT_OUTS =
      Map.of(
          "sidecar.istio.io/inject", Set.of("false"),
          "istio.io/dataplane-mode", Set.of("none"),
          "linkerd.io/inject", Set.of("disabled"),
          "kuma.io/sidecar-injection", Set.of("disabled", "false"),
          "consul.hashicorp.com/connect-inject", Set.of("false"));

  public CustomMetadata {
    labels = ImmutableSortedMap.copyOf(labels);
  }

  public static CustomMetadata read(JsonObject metadata) {
    return new CustomMetadata(metadata.map("labels").texts(), metadata.map("annotations"));
  }

  /** Returns the labels and annotations that keep a pod out of a service mesh. */
  public CustomMetadata meshOptOut() {
    return new CustomMetadata(
        meshOptOut(labels), JsonObject.ofTexts(meshOptOut(annotations.texts())));
  }

  private static SortedMap<String, String> meshOptOut(Map<String, String> entries) {
    SortedMap<String, String> kept = new TreeMap<>(entries);
    kept.entrySet()
        .removeIf(
            one -> !MESH_OPT_OUTS.getOrDefault(one.getKey(), Set.of()).contains(one.getValue()));
    return kept;
  }
}
