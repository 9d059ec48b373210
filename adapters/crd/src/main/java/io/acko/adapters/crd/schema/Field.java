package io.acko.adapters.crd.schema;

import java.util.List;
import java.util.Optional;

/**
 * A CRD field with its schema, description and change effect.
 *
 * @param path the full path, with {@code []} for list items and {@code {}} for map values
 * @param type the OpenAPI type
 * @param fallback the default that the API server applies
 * @param choices the allowed values; empty if unrestricted
 * @param limits a description of the range, length or pattern
 * @param open whether unknown child fields are preserved
 */
public record Field(
    String path,
    String type,
    Optional<String> fallback,
    List<String> choices,
    Optional<String> limits,
    boolean required,
    boolean open,
    String description,
    ChangeEffect effect) {
  public Field {
    choices = List.copyOf(choices);
  }

  /** Returns the path without list and map markers. */
  public String plainPath() {
    return path.replace("[]", "").replace("{}", "");
  }
}
