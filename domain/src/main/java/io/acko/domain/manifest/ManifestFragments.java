package io.acko.domain.manifest;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.CustomMetadata;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Small parts of Kubernetes objects that several manifests share. */
public final class ManifestFragments {

  private ManifestFragments() {}

  /** A container to which the caller adds fields. */
  public static JsonObjectBuilder container(String name, String image) {
    return JsonObject.build().put("name", name).put("image", image);
  }

  static JsonObject containerPort(String name, int port) {
    return tcp().put("name", name).put("containerPort", port).build();
  }

  static JsonObject servicePort(String name, int port, int targetPort) {
    return tcp().put("name", name).put("port", port).put("targetPort", targetPort).build();
  }

  /** A TCP port to which the caller adds fields. */
  static JsonObjectBuilder tcp() {
    return JsonObject.build().put("protocol", "TCP");
  }

  /** The timing of a probe, to which the caller adds the handler. */
  static JsonObjectBuilder probe(int periodSeconds, int timeoutSeconds, int failureThreshold) {
    return JsonObject.build()
        .put("periodSeconds", periodSeconds)
        .put("timeoutSeconds", timeoutSeconds)
        .put("failureThreshold", failureThreshold);
  }

  /** The body of an {@code exec} handler. */
  static JsonObject exec(String... command) {
    return JsonObject.of("command", strings(command));
  }

  static JsonObject env(String name, String value) {
    return named(name, "value", JsonValue.of(value));
  }

  public static JsonObject envFromField(String name, String fieldPath) {
    return named(
        name, "valueFrom", JsonObject.of("fieldRef", JsonObject.of("fieldPath", fieldPath)));
  }

  public static JsonObject volume(String name, String type, JsonValue source) {
    return named(name, type, source);
  }

  /** A downward API volume. */
  static JsonObject downwardApiVolume(String name, Map<String, JsonObject> fieldRefsByFile) {
    List<JsonObject> items =
        new TreeMap<>(fieldRefsByFile)
            .entrySet().stream()
                .map(file -> JsonObject.of("path", file.getKey()).with("fieldRef", file.getValue()))
                .toList();
    return volume(name, "downwardAPI", JsonObject.of("items", JsonArray.of(items)));
  }

  /** A {@code fieldRef} to an annotation of the pod. */
  static JsonObject annotationRef(String annotation) {
    return JsonObject.of("fieldPath", "metadata.annotations['" + annotation + "']");
  }

  public static JsonObject mount(String volume, String path) {
    return named(volume, "mountPath", JsonValue.of(path));
  }

  public static JsonObject readOnlyMount(String volume, String path) {
    return mount(volume, path).with("readOnly", JsonValue.of(true));
  }

  static JsonObject device(String volume, String path) {
    return named(volume, "devicePath", JsonValue.of(path));
  }

  /** A label selector for all pods of a cluster. */
  static JsonObject podSelector(ObjectNames names) {
    return JsonObject.of("matchLabels", JsonObject.ofTexts(names.selector()));
  }

  /**
   * Merges the user's labels with the operator's labels. The operator's labels take precedence,
   * because selectors depend on them.
   */
  public static SortedMap<String, String> labels(
      Map<String, String> user, Map<String, String> operator) {
    SortedMap<String, String> labels = new TreeMap<>(user);
    labels.putAll(operator);
    return labels;
  }

  /** An object that the cluster owns and that consists of metadata and a spec. */
  static Manifest owned(
      ClusterResource owner, ObjectRef ref, CustomMetadata metadata, JsonObjectBuilder spec) {
    return Manifest.owned(
        owner,
        ref,
        labels(metadata.labels(), owner.names().labels()),
        metadata.annotations(),
        JsonObject.of("spec", spec.build()));
  }

  public static JsonArray strings(String... strings) {
    return JsonArray.ofTexts(List.of(strings));
  }

  /**
   * A copy of an object with more items in one of its lists; unchanged if there are no items to
   * add.
   */
  static JsonObject append(JsonObject object, String list, List<? extends JsonValue> more) {
    if (more.isEmpty()) {
      return object;
    }
    List<JsonValue> all = new ArrayList<>(object.list(list).items());
    all.addAll(more);
    return object.with(list, JsonArray.of(all));
  }

  private static JsonObject named(String name, String field, JsonValue value) {
    return JsonObject.of("name", name).with(field, value);
  }
}
