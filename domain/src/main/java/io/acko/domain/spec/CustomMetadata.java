package io.acko.domain.spec;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonObject;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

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

  /**
   * Matches the label and annotation keys that make other tools act on a pod. Such a key adds a
   * container, volume or network, refers to a container or volume, or has the pod scraped. A Job
   * must not inherit these keys, because a Job with an injected sidecar never ends.
   */
  private static final Pattern ACTS_ON_POD =
      Pattern.compile(
          "inject|sidecar|istio\\.io/|linkerd\\.io/|kuma\\.io/|hashicorp\\.com/|dapr\\.io/"
              + "|opentelemetry\\.io/|datadoghq\\.com/|prometheus\\.io/|velero\\.io/|gke-gcsfuse/"
              + "|cni\\.|^container\\.|default-(logs-)?container$|-bandwidth$");

  public CustomMetadata {
    labels = ImmutableSortedMap.copyOf(labels);
  }

  public static CustomMetadata read(JsonObject metadata) {
    return new CustomMetadata(metadata.map("labels").texts(), metadata.map("annotations"));
  }

  /**
   * Returns the labels that may be copied to pods other than database pods. The instance and rack
   * labels are left out, because the operator selects database pods by them.
   */
  public SortedMap<String, String> labelsToPassOn() {
    SortedMap<String, String> kept = new TreeMap<>(labels);
    kept.keySet().removeAll(Set.of(ObjectNames.INSTANCE_LABEL, ObjectNames.RACK_LABEL));
    return kept;
  }

  /**
   * Returns a copy without the keys that make other tools act on a pod, for example by injecting a
   * sidecar. Keys that keep the pod out of a service mesh stay.
   */
  CustomMetadata withoutInjection() {
    return new CustomMetadata(
        withoutInjection(labels), JsonObject.ofTexts(withoutInjection(annotations.texts())));
  }

  private static SortedMap<String, String> withoutInjection(Map<String, String> entries) {
    SortedMap<String, String> kept = new TreeMap<>(entries);
    kept.keySet().removeIf(key -> ACTS_ON_POD.matcher(key).find());
    kept.putAll(meshOptOut(entries));
    return kept;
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
