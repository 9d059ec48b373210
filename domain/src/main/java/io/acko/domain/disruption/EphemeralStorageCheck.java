package io.acko.domain.disruption;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeMount;
import io.acko.domain.spec.VolumeSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds emptyDir volumes that hold Aerospike data.
 *
 * <p>A volume that no namespace uses, such as a work directory, holds none. A pod may run with the
 * current spec or the last applied one, so both are checked.
 */
final class EphemeralStorageCheck {
  private EphemeralStorageCheck() {}

  /** Returns the emptyDir volumes of a rack that may hold data. */
  static List<Volume> volumesWithData(ClusterResource resource, Rack rack) {
    return resource.spec().storageOf(rack).volumes().stream()
        .filter(EphemeralStorageCheck::isEphemeral)
        .filter(volume -> mayHoldRecords(resource, rack, volume))
        .toList();
  }

  private static boolean isEphemeral(Volume volume) {
    return volume.aerospike().isPresent()
        && volume.source() instanceof VolumeSource.PassedThrough(String field, var _)
        && field.equals("emptyDir");
  }

  private static boolean mayHoldRecords(ClusterResource resource, Rack rack, Volume volume) {
    String path = volume.aerospike().map(VolumeMount::path).orElse("/");
    return Stream.concat(Stream.of(resource.spec()), resource.appliedSpec().stream())
        .map(spec -> ServerConfig.of(spec, rack).document())
        .anyMatch(config -> usesDirectory(config, path.endsWith("/") ? path : path + "/"));
  }

  /** An unknown configuration counts as using the directory. */
  private static boolean usesDirectory(Optional<JsonObject> config, String directory) {
    return config
        .flatMap(known -> known.get("namespaces"))
        .map(namespaces -> tokens(namespaces).anyMatch(word -> word.startsWith(directory)))
        .orElse(true);
  }

  private static Stream<String> tokens(JsonValue value) {
    return switch (value) {
      case JsonObject map -> map.entries().values().stream().flatMap(EphemeralStorageCheck::tokens);
      case JsonArray list -> list.items().stream().flatMap(EphemeralStorageCheck::tokens);
      case JsonString(String text) -> Stream.of(text.split("\\s+", -1));
      case JsonNumber _, JsonBoolean _, JsonNull _ -> Stream.empty();
    };
  }
}
