package io.acko.adapters.crd.schema;

import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Where in a kind a field may stand: one that is indented wrongly is in its place elsewhere. */
final class FieldLocator {
  /** Of names that are in many places nobody can tell which was meant. */
  private static final int MOST = 3;

  private static final String CONFIG = "aerospikeConfig";

  /** Sections of the server's configuration, which the definition leaves free. */
  private static final Set<String> SECTIONS = Set.of("service", "network", "namespaces", "logging");

  /** What nobody means who writes a spec: the operator's words, and those of a template. */
  private static final Set<String> ELSEWHERE = Set.of("status", "spec.overrides");

  private final String name;
  private final JsonValue value;
  private final List<String> found = new ArrayList<>();

  private FieldLocator(String name, JsonValue value) {
    this.name = name;
    this.value = value;
  }

  /** The places that a value fits by its name and type. */
  static Optional<String> of(Schema root, String name, JsonValue value) {
    FieldLocator places = new FieldLocator(name, value);
    places.search("", root);
    List<String> own = places.found.stream().filter(place -> !places.isRepeated(place)).toList();
    return own.isEmpty() || own.size() > MOST
        ? Optional.empty()
        : Optional.of(String.join(" or ", own));
  }

  /** Racks have again what is under the spec. */
  private boolean isRepeated(String place) {
    return found.stream()
        .filter(other -> other.length() < place.length() && other.contains("."))
        .anyMatch(other -> place.endsWith(other.substring(other.indexOf('.'))));
  }

  private void search(String path, Schema schema) {
    boolean ofKubernetes = schema.isOpen() && path.contains(".");
    if (ofKubernetes || ELSEWHERE.contains(path)) {
      return;
    }
    for (String known : schema.properties().entries().keySet()) {
      String here = path.isEmpty() ? known : path + "." + known;
      Schema inner = schema.property(known).orElseThrow();
      if (SECTIONS.contains(name)) {
        if (known.equals(CONFIG)) {
          found.add(here + "." + name);
        }
      } else if (known.equals(name) && ScalarCheck.fault(inner, value).isEmpty()) {
        found.add(here);
      }
      search(here, inner);
      inner.items().ifPresent(item -> search(here + "[]", item));
      inner.values().ifPresent(item -> search(here + "{}", item));
    }
  }
}
