package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Flattens an object into the paths that a field manager can own in server-side apply.
 *
 * <p>Some values are atomic, which means that one path covers the entire value: selectors, lists
 * whose items have no merge key, and the lists of a cluster or a template outside its metadata.
 */
final class FieldPaths {
  /** The path separator. */
  static final String STEP = "\n";

  /** The prefix of a list item's path segment. */
  static final String ITEM = "[";

  private static final Set<String> ATOMIC = Set.of("selector", "nodeSelector");

  /** Identity fields have no owner. */
  private static final Set<String> UNOWNED =
      Set.of(
          "apiVersion",
          "kind",
          "metadata" + STEP + "name",
          "metadata" + STEP + "namespace",
          "metadata" + STEP + "uid");

  private final TreeMap<String, JsonValue> fields = new TreeMap<>();
  private final boolean keyed;

  private FieldPaths(boolean keyed) {
    this.keyed = keyed;
  }

  static SortedMap<String, JsonValue> of(String kind, JsonObject document) {
    FieldPaths paths = new FieldPaths(isBuiltIn(kind));
    document.entries().forEach((name, value) -> paths.add(name, name, value));
    paths.fields.keySet().removeAll(UNOWNED);
    return paths.fields;
  }

  static boolean isBuiltIn(String kind) {
    return !kind.equals(Kinds.CLUSTER) && !kind.equals(Kinds.TEMPLATE);
  }

  private void add(String path, String name, JsonValue value) {
    if (value instanceof JsonObject map && !map.isEmpty() && !ATOMIC.contains(name)) {
      map.entries().forEach((key, below) -> add(path + STEP + key, key, below));
    } else if (value instanceof JsonArray list && isKeyed(path, list)) {
      list.items().forEach(item -> add(path + STEP + ITEM + key(item).orElse(""), "", item));
    } else {
      fields.put(path, value);
    }
  }

  private boolean isKeyed(String path, JsonArray list) {
    return !list.isEmpty()
        && (keyed || path.startsWith("metadata"))
        && list.items().stream().allMatch(item -> key(item).isPresent());
  }

  /**
   * Returns the merge key that identifies an item in its list, such as a container's name. A string
   * with a slash is assumed to be a finalizer, and the string itself is the key.
   */
  static Optional<String> key(JsonValue item) {
    if (item instanceof JsonString(String text) && text.contains("/")) {
      return Optional.of(text);
    }
    JsonObject map = item.asMap();
    return map.text("mountPath")
        .or(() -> map.text("uid"))
        .or(() -> port(map, "containerPort"))
        .or(() -> port(map, "port"))
        .or(() -> map.text("name"));
  }

  private static Optional<String> port(JsonObject map, String name) {
    return map.text(name).map(port -> port + map.text("protocol").orElse("TCP"));
  }

  static List<String> steps(String path) {
    return List.of(path.split(STEP));
  }
}
