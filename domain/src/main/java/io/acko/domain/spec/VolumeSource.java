package io.acko.domain.spec;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.Optional;
import java.util.stream.Stream;

/** The source of a volume. */
public sealed interface VolumeSource {

  /** One PVC per pod. */
  record PvcTemplate(
      Optional<String> storageClass,
      String mode,
      String size,
      JsonArray accessModes,
      Optional<JsonValue> selector,
      CustomMetadata metadata)
      implements VolumeSource {
    public boolean isBlock() {
      return mode.equals("Block");
    }
  }

  /** A Kubernetes volume source such as emptyDir, passed through. */
  record PassedThrough(String field, JsonValue body) implements VolumeSource {}

  /** No valid source is set. */
  record Missing() implements VolumeSource {}

  static VolumeSource read(JsonObject source) {
    return source
        .get("persistentVolume")
        .map(claim -> readClaim(claim.asMap()))
        .or(() -> firstOf(source, "emptyDir", "secret", "configMap", "hostPath"))
        .orElseGet(Missing::new);
  }

  private static VolumeSource readClaim(JsonObject claim) {
    JsonArray modes = claim.list("accessModes");
    return new PvcTemplate(
        claim.nonEmptyText("storageClass"),
        claim.nonEmptyText("volumeMode").orElse("Filesystem"),
        claim.text("size").orElse(""),
        modes.isEmpty() ? JsonArray.of(JsonValue.of("ReadWriteOnce")) : modes,
        claim.get("selector"),
        CustomMetadata.read(claim.map("metadata")));
  }

  private static Optional<VolumeSource> firstOf(JsonObject source, String... fields) {
    return Stream.of(fields)
        .<VolumeSource>flatMap(
            field -> source.get(field).map(body -> new PassedThrough(field, body)).stream())
        .findFirst();
  }
}
