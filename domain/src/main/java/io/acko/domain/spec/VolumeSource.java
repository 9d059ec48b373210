package io.acko.domain.spec;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.Optional;

/** Where a volume's bytes live. */
public sealed interface VolumeSource {

  /** A claim per pod. */
  record Claim(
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

  /** A source that Kubernetes knows by itself, such as emptyDir, passed through. */
  record PassedThrough(String field, JsonValue body) implements VolumeSource {}

  /** Nothing usable was given. */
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
    return new Claim(
        claim.nonEmptyText("storageClass"),
        claim.nonEmptyText("volumeMode").orElse("Filesystem"),
        claim.text("size").orElse(""),
        modes.isEmpty() ? JsonArray.of(JsonValue.of("ReadWriteOnce")) : modes,
        claim.get("selector"),
        CustomMetadata.read(claim.map("metadata")));
  }

  private static Optional<VolumeSource> firstOf(JsonObject source, String... fields) {
    for (String field : fields) {
      Optional<JsonValue> body = source.get(field);
      if (body.isPresent()) {
        return Optional.of(new PassedThrough(field, body.get()));
      }
    }
    return Optional.empty();
  }
}
