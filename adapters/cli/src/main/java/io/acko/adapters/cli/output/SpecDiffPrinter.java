package io.acko.adapters.cli.output;

import io.acko.adapters.crd.mapping.JsonPatches;
import io.acko.application.plan.ChangePreview;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.Manifest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Computes readable differences between two documents. */
final class SpecDiffPrinter {
  private static final int MAX_VALUE_LENGTH = 48;
  private static final String UNSET = "(unset)";

  private SpecDiffPrinter() {}

  /** One changed field, with its old and new value. */
  record Difference(String path, String before, String after) {}

  /** Returns the differences between two specs, sorted by path. */
  static List<Difference> between(JsonObject before, JsonObject after) {
    return JsonPatches.diffWithOldValues(before, after).maps().stream()
        .map(SpecDiffPrinter::difference)
        .sorted(Comparator.comparing(Difference::path))
        .toList();
  }

  private static Difference difference(JsonObject operation) {
    String path = path(operation.text("path").orElseThrow());
    String value = shown(operation.get("value").orElseThrow());
    return operation.text("op").orElseThrow().equals("remove")
        ? new Difference(path, value, UNSET)
        : new Difference(
            path, operation.get("fromValue").map(SpecDiffPrinter::shown).orElse(UNSET), value);
  }

  /**
   * Returns the paths that an apply would change. Fields that only the observed object has are
   * ignored.
   */
  static List<String> changedPaths(JsonValue observed, JsonValue desired) {
    List<String> paths = new ArrayList<>();
    below("", observed, desired, paths);
    return paths;
  }

  /**
   * Adds to {@code paths} each field at or below {@code path} whose desired value differs from the
   * observed value. The annotation with the manifest's hash is skipped.
   */
  private static void below(
      String path, JsonValue observed, JsonValue desired, List<String> paths) {
    switch (desired) {
      case JsonObject map ->
          map.entries()
              .forEach(
                  (name, value) -> {
                    if (!name.equals(Manifest.DIGEST)) {
                      below(
                          path.isEmpty() ? name : path + "." + name,
                          observed.asMap().get(name).orElse(JsonNull.NULL),
                          value,
                          paths);
                    }
                  });
      case JsonArray list -> items(path, observed.asList(), list, paths);
      case JsonString _, JsonNumber _, JsonBoolean _, JsonNull _ -> {
        if (!observed.asText().equals(desired.asText())) {
          paths.add(path);
        }
      }
    }
  }

  /**
   * Compares each desired list item with the observed item that has the same {@link #key}, or else
   * with the observed item at the same position.
   */
  private static void items(
      String path, JsonArray observed, JsonArray desired, List<String> paths) {
    for (int i = 0; i < desired.items().size(); i++) {
      JsonValue item = desired.items().get(i);
      Optional<String> name = key(item);
      int index = i;
      JsonValue there =
          observed.items().stream()
              .filter(_ -> name.isPresent())
              .filter(other -> key(other).equals(name))
              .findFirst()
              .orElseGet(
                  () ->
                      index < observed.items().size()
                          ? observed.items().get(index)
                          : JsonNull.NULL);
      below(path + "[" + name.orElse(String.valueOf(i)) + "]", there, item, paths);
    }
  }

  /**
   * Returns what identifies a list item. The mount path is preferred to the name, because a
   * container can mount one volume at several paths.
   */
  private static Optional<String> key(JsonValue item) {
    return item.asMap().text("mountPath").or(() -> item.asMap().text("name"));
  }

  /** Converts a JSON Pointer that refers to a spec field to a field path with dots. */
  private static String path(String pointer) {
    return "spec"
        + pointer
            .replaceAll("/(\\d+)(?=/|$)", "[$1]")
            .replace('/', '.')
            .replace("~1", "/")
            .replace("~0", "~");
  }

  private static String shown(JsonValue value) {
    return JsonPrinter.abbreviate(JsonPrinter.display(value), MAX_VALUE_LENGTH);
  }

  /** Returns the changes of the spec in a preview. A new cluster has none. */
  static List<Difference> of(ChangePreview preview) {
    return preview
        .observed()
        .map(cluster -> between(cluster.resource().spec().document(), preview.desired().document()))
        .orElse(List.of());
  }
}
