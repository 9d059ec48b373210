package io.acko.domain.cluster;

import io.acko.domain.document.MapBuilder;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
import java.util.List;

/**
 * How a container mounts a volume.
 *
 * @param containerName empty for the server container
 * @param path the mount path, or the device path of a block volume
 * @param options the other fields of a Kubernetes VolumeMount that are set, passed through
 * @param document the JSON that was parsed, as input of the pod spec hash
 */
public record Mount(String containerName, String path, MapValue options, MapValue document) {

  private static final List<String> OPTIONS =
      List.of("readOnly", "subPath", "subPathExpr", "mountPropagation");

  static Mount read(MapValue mount) {
    MapBuilder options = MapValue.build();
    OPTIONS.forEach(name -> options.put(name, mount.get(name).filter(value -> !isDefault(value))));
    return new Mount(
        mount.text("containerName").orElse(""),
        mount.text("path").orElse(""),
        options.build(),
        mount);
  }

  private static boolean isDefault(Value option) {
    return option.isEmpty()
        || option.asText().filter(text -> text.isEmpty() || text.equals("false")).isPresent();
  }
}
