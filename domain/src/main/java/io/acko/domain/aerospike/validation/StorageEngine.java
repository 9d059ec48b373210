package io.acko.domain.aerospike.validation;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;

/** Reads the storage engine of a namespace in the same way as the Go operator. */
final class StorageEngine {
  static final String SECTION = "storage-engine";
  static final String MEMORY = "memory";
  static final String DEVICE = "device";

  private StorageEngine() {}

  /** Returns whether the value is a map or a bare type name. */
  static boolean isReadable(JsonValue engine) {
    return engine instanceof JsonObject || engine.asText().isPresent();
  }

  /**
   * Returns the type of the storage engine. The default is {@code device} if a file or device is
   * set, and {@code memory} otherwise.
   */
  static String type(JsonValue engine) {
    JsonObject map = engine.asMap();
    return map.text("type")
        .or(engine::asText)
        .orElse(map.has("file") || map.has("files") || map.has(DEVICE) ? DEVICE : MEMORY);
  }
}
