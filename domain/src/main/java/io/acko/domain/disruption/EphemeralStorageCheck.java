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
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeMount;
import io.acko.domain.spec.VolumeSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Volumes that are emptied with their pod and have records on them.
 *
 * <p>One that no namespace names a file on, such as a work directory, has none. What a pod runs
 * with may be the spec of now or the one that was brought about last, so both are asked.
 */
final class EphemeralStorageCheck {
  private EphemeralStorageCheck() {}

  /** Those of a rack's pods. */
  static List<Volume> holdingRecords(ClusterResource resource, Rack rack) {
    return resource.spec().storageOf(rack).volumes().stream()
        .filter(EphemeralStorageCheck::diesWithThePod)
        .filter(volume -> mayHoldRecords(resource, rack, volume))
        .toList();
  }

  private static boolean diesWithThePod(Volume volume) {
    return volume.aerospike().isPresent()
        && volume.source() instanceof VolumeSource.PassedThrough(String field, var _)
        && field.equals("emptyDir");
  }

  private static boolean mayHoldRecords(ClusterResource resource, Rack rack, Volume volume) {
    String path = volume.aerospike().map(VolumeMount::path).orElse("/");
    return Stream.concat(
            Stream.of(resource.spec()),
            resource.status().appliedSpec().map(ClusterSpec::read).stream())
        .map(spec -> ServerConfig.of(spec, rack).document())
        .anyMatch(config -> names(config, path.endsWith("/") ? path : path + "/"));
  }

  /** Unknown is not no. */
  private static boolean names(Optional<JsonObject> config, String directory) {
    return config
        .flatMap(known -> known.get("namespaces"))
        .map(namespaces -> words(namespaces).anyMatch(word -> word.startsWith(directory)))
        .orElse(true);
  }

  private static Stream<String> words(JsonValue value) {
    return switch (value) {
      case JsonObject map -> map.entries().values().stream().flatMap(EphemeralStorageCheck::words);
      case JsonArray list -> list.items().stream().flatMap(EphemeralStorageCheck::words);
      case JsonString(String text) -> Stream.of(text.split("\\s+", -1));
      case JsonNumber _, JsonBoolean _, JsonNull _ -> Stream.empty();
    };
  }
}
