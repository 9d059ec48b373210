package io.acko.adapters.crd.schema;

import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds where a misplaced field belongs, for example after an indentation error. */
final class FieldLocator {
  /** With more candidates than this, a suggestion does not help. */
  private static final int MAX_SUGGESTIONS = 3;

  private static final String CONFIG = "aerospikeConfig";

  /** Top-level sections of the Aerospike configuration, which the CRD does not describe. */
  private static final Set<String> SECTIONS = Set.of("service", "network", "namespaces", "logging");

  /** Subtrees that are never suggested. */
  private static final Set<String> EXCLUDED =
      Set.of("status", "spec.overrides", "spec.bootstrap.job");

  private final String name;
  private final JsonValue value;
  private final List<String> found = new ArrayList<>();

  private FieldLocator(String name, JsonValue value) {
    this.name = name;
    this.value = value;
  }

  /**
   * Returns the paths at which the schema would accept this field and its value, joined with "or".
   * The result is empty if there is no such path, or if there are too many.
   */
  static Optional<String> of(Schema root, String name, JsonValue value) {
    FieldLocator locator = new FieldLocator(name, value);
    locator.search("", root);
    List<String> own = locator.found.stream().filter(place -> !locator.isRepeated(place)).toList();
    return own.isEmpty() || own.size() > MAX_SUGGESTIONS
        ? Optional.empty()
        : Optional.of(String.join(" or ", own));
  }

  /**
   * Returns whether the same field was also found at a higher level. For example, {@code
   * spec.rackConfig.racks[].storage} repeats {@code spec.storage}, so only the shorter path is
   * suggested.
   */
  private boolean isRepeated(String place) {
    return found.stream()
        .filter(other -> other.length() < place.length() && other.contains("."))
        .anyMatch(other -> place.endsWith(other.substring(other.indexOf('.'))));
  }

  private void search(String path, Schema schema) {
    boolean freeForm = schema.isFreeForm() && path.contains(".");
    if (freeForm || EXCLUDED.contains(path)) {
      return;
    }
    for (String known : schema.properties().entries().keySet()) {
      String here = path.isEmpty() ? known : path + "." + known;
      Schema inner = schema.property(known).orElseThrow();
      if (SECTIONS.contains(name)) {
        if (known.equals(CONFIG)) {
          found.add(here + "." + name);
        }
      } else if (known.equals(name) && ValueValidator.violation(inner, value).isEmpty()) {
        found.add(here);
      }
      search(here, inner);
      inner.items().ifPresent(item -> search(here + "[]", item));
      inner.values().ifPresent(item -> search(here + "{}", item));
    }
  }
}
