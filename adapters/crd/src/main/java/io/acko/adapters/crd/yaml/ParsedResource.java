package io.acko.adapters.crd.yaml;

import io.acko.domain.json.JsonObject;

/**
 * An object read from a file.
 *
 * @param file the file name as the user gave it
 * @param lines the line of each field
 */
public record ParsedResource(String file, JsonObject object, LineIndex lines) {

  public String apiVersion() {
    return object.text("apiVersion").orElse("");
  }

  public String kind() {
    return object.text("kind").orElse("");
  }

  public String name() {
    return object.text("metadata", "name").orElse("");
  }

  /** Returns the namespace, or the empty string if it is not set. */
  public String namespace() {
    return object.text("metadata", "namespace").orElse("");
  }

  /** Returns the location of a field, such as {@code cluster.yaml:12}. */
  public String location(String path) {
    return file + ":" + lines.of(path);
  }
}
