package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import java.util.Map;
import java.util.TreeMap;

/** The files that the kubelet mounts for a pod's configuration. */
public final class PodFiles {
  private PodFiles() {}

  /** Returns the files in the annotations of a preflight pod, or else the ConfigMap's data. */
  public static JsonObject mounted(ObjectStore store, StoredObject pod) {
    JsonObject annotated = annotated(pod.metadata().map("annotations").texts());
    return annotated.isEmpty() ? inConfigMap(store, pod) : annotated;
  }

  /** Returns the current data of the ConfigMap that the pod mounts; empty if there is none. */
  public static JsonObject inConfigMap(ObjectStore store, StoredObject pod) {
    return pod.spec().list("volumes").maps().stream()
        .flatMap(volume -> volume.text("configMap", "name").stream())
        .flatMap(name -> store.get(pod.key().sibling(ObjectKind.CONFIG_MAP.kind(), name)).stream())
        .map(map -> map.body().map("data"))
        .filter(data -> data.get("aerospike.conf").isPresent())
        .findFirst()
        .orElse(JsonObject.EMPTY);
  }

  /**
   * Returns the files in the annotations of a preflight pod, which is a short-lived pod that tests
   * a change. The result is empty for other pods.
   */
  public static JsonObject annotated(Map<String, String> annotations) {
    Map<String, String> files = new TreeMap<>();
    annotations.forEach(
        (name, text) -> {
          if (name.startsWith(ObjectNames.PREFLIGHT_FILE)) {
            files.put(name.substring(ObjectNames.PREFLIGHT_FILE.length()), text);
          }
        });
    return JsonObject.ofTexts(files);
  }
}
