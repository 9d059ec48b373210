package io.acko.adapters.crd.yaml;

import io.acko.domain.json.JsonObject;

/**
 * One object of a file.
 *
 * @param file how the user called the file
 * @param lines where the parts of the object stand in it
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

  /** The namespace it names; empty if it names none. */
  public String namespace() {
    return object.text("metadata", "namespace").orElse("");
  }

  /**
   * An object that stands in this one, with its own lines.
   *
   * @param path where it stands, such as {@code events[1].change}
   * @param inside what stands there, or what it was made to
   */
  public ParsedResource part(String path, JsonObject inside) {
    return new ParsedResource(file, inside, lines.below(path));
  }

  /** The place of a part, such as {@code cluster.yaml:12}. */
  public String place(String path) {
    return file + ":" + lines.of(path);
  }
}
