package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectKind;

/** The configuration files that a pod's server starts with. */
public final class PodFiles {
  private PodFiles() {}

  /** Returns the files that the init container copied, or else the current ConfigMap data. */
  public static JsonObject of(ObjectStore store, StoredObject pod) {
    if (!pod.pod().configFiles().isEmpty()) {
      return pod.pod().configFiles();
    }
    return pod.spec().list("volumes").maps().stream()
        .flatMap(volume -> volume.text("configMap", "name").stream())
        .flatMap(name -> store.get(pod.key().sibling(ObjectKind.CONFIG_MAP.kind(), name)).stream())
        .map(map -> map.body().map("data"))
        .filter(data -> data.get("aerospike.conf").isPresent())
        .findFirst()
        .orElse(JsonObject.EMPTY);
  }
}
