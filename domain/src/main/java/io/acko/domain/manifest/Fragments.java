package io.acko.domain.manifest;

import io.acko.domain.cluster.CustomMetadata;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.cluster.ObjectRef;
import io.acko.domain.decision.Manifest;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapBuilder;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
import io.acko.domain.observation.ClusterResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Small parts of Kubernetes objects that several manifests share. */
final class Fragments {

  private Fragments() {}

  /** A container to which the caller adds fields. */
  static MapBuilder container(String name, String image) {
    return MapValue.build().put("name", name).put("image", image);
  }

  static MapValue containerPort(String name, int port) {
    return tcp().put("name", name).put("containerPort", port).build();
  }

  static MapValue servicePort(String name, int port, int targetPort) {
    return tcp().put("name", name).put("port", port).put("targetPort", targetPort).build();
  }

  /** A TCP port to which the caller adds fields. */
  static MapBuilder tcp() {
    return MapValue.build().put("protocol", "TCP");
  }

  /** The timing of a probe, to which the caller adds the handler. */
  static MapBuilder probe(int periodSeconds, int timeoutSeconds, int failureThreshold) {
    return MapValue.build()
        .put("periodSeconds", periodSeconds)
        .put("timeoutSeconds", timeoutSeconds)
        .put("failureThreshold", failureThreshold);
  }

  /** The body of an {@code exec} handler. */
  static MapValue exec(String... command) {
    return MapValue.of("command", strings(command));
  }

  static MapValue envFromField(String name, String fieldPath) {
    return named(name, "valueFrom", MapValue.of("fieldRef", MapValue.of("fieldPath", fieldPath)));
  }

  static MapValue volume(String name, String type, Value source) {
    return named(name, type, source);
  }

  /** A downward API volume with one file. */
  static MapValue downwardApiVolume(String name, String file, MapValue fieldRef) {
    MapValue item = MapValue.of("path", file).with("fieldRef", fieldRef);
    return volume(name, "downwardAPI", MapValue.of("items", ListValue.of(item)));
  }

  /** A {@code fieldRef} to an annotation of the pod. */
  static MapValue annotationRef(String annotation) {
    return MapValue.of("fieldPath", "metadata.annotations['" + annotation + "']");
  }

  static MapValue mount(String volume, String path) {
    return named(volume, "mountPath", Value.of(path));
  }

  static MapValue readOnlyMount(String volume, String path) {
    return mount(volume, path).with("readOnly", Value.of(true));
  }

  static MapValue device(String volume, String path) {
    return named(volume, "devicePath", Value.of(path));
  }

  /** A label selector for all pods of a cluster. */
  static MapValue podSelector(ObjectNames names) {
    return MapValue.of("matchLabels", MapValue.ofTexts(names.selector()));
  }

  /** The user's labels and the operator's. The operator's win, because selectors depend on them. */
  static SortedMap<String, String> labels(Map<String, String> user, Map<String, String> operator) {
    SortedMap<String, String> labels = new TreeMap<>(user);
    labels.putAll(operator);
    return labels;
  }

  /** An object that the cluster owns and that consists of metadata and a spec. */
  static Manifest owned(
      ClusterResource owner, ObjectRef ref, CustomMetadata metadata, MapBuilder spec) {
    return Manifest.owned(
        owner,
        ref,
        labels(metadata.labels(), owner.names().labels()),
        metadata.annotations(),
        MapValue.of("spec", spec.build()));
  }

  static ListValue strings(String... strings) {
    return ListValue.ofTexts(List.of(strings));
  }

  /** A copy of an object with more items in one of its lists; unchanged if there are none. */
  static MapValue append(MapValue object, String list, List<? extends Value> more) {
    if (more.isEmpty()) {
      return object;
    }
    List<Value> all = new ArrayList<>(object.list(list).items());
    all.addAll(more);
    return object.with(list, ListValue.of(all));
  }

  private static MapValue named(String name, String field, Value value) {
    return MapValue.of("name", name).with(field, value);
  }
}
