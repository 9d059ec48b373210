package io.acko.domain.spec;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;
import java.util.List;

/**
 * How a container mounts a volume.
 *
 * @param containerName empty for the server container
 * @param path the mount path, or the device path of a block volume
 * @param options the other fields of a Kubernetes VolumeMount that are set, passed through
 * @param document the JSON that was parsed, as input of the pod spec hash
 */
public record VolumeMount(
    String containerName, String path, JsonObject options, JsonObject document) {

  private static final List<String> OPTIONS =
      List.of("readOnly", "subPath", "subPathExpr", "mountPropagation");

  static VolumeMount read(JsonObject mount) {
    JsonObjectBuilder options = JsonObject.build();
    OPTIONS.forEach(name -> options.put(name, mount.get(name).filter(value -> !isDefault(value))));
    return new VolumeMount(
        mount.text("containerName").orElse(""),
        mount.text("path").orElse(""),
        options.build(),
        mount);
  }

  private static boolean isDefault(JsonValue option) {
    return option.isEmpty()
        || option.asText().filter(text -> text.isEmpty() || text.equals("false")).isPresent();
  }
}
