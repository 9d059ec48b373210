package io.acko.adapters.crd.schema;

import java.util.List;
import java.util.Optional;

/**
 * A CRD field with its schema, description and change effect.
 *
 * @param path the full path, with {@code []} for list items and {@code {}} for map values
 * @param type the OpenAPI type
 * @param defaultValue the default that the API server applies
 * @param allowedValues the allowed values; empty if unrestricted
 * @param limits a description of the range, length or pattern
 * @param freeForm whether unknown child fields are preserved
 */
public record CrdField(
    String path,
    String type,
    Optional<String> defaultValue,
    List<String> allowedValues,
    Optional<String> limits,
    boolean required,
    boolean freeForm,
    String description,
    ChangeEffect effect) {
  public CrdField {
    allowedValues = List.copyOf(allowedValues);
  }

  /** Returns the path without list and map markers. */
  public String plainPath() {
    return path.replace("[]", "").replace("{}", "");
  }
}
