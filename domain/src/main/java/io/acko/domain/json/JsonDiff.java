package io.acko.domain.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Finds the fields in which two documents differ. */
public final class JsonDiff {
  private JsonDiff() {}

  /** Returns the most specific paths that differ, in key order. */
  public static List<String> between(JsonObject before, JsonObject after) {
    List<String> paths = new ArrayList<>();
    collect("", before, after, paths);
    return List.copyOf(paths);
  }

  private static void collect(String path, JsonValue before, JsonValue after, List<String> paths) {
    if (before.equals(after)) {
      return;
    }
    if (before instanceof JsonObject was && after instanceof JsonObject is) {
      TreeSet<String> names = new TreeSet<>(was.entries().keySet());
      names.addAll(is.entries().keySet());
      for (String name : names) {
        collect(FieldPath.entry(path, name), in(was.get(name)), in(is.get(name)), paths);
      }
    } else if (before instanceof JsonArray(List<JsonValue> was)
        && after instanceof JsonArray(List<JsonValue> is)
        && was.size() == is.size()) {
      for (int i = 0; i < was.size(); i++) {
        collect(FieldPath.item(path, i), was.get(i), is.get(i), paths);
      }
    } else {
      paths.add(path);
    }
  }

  private static JsonValue in(Optional<JsonValue> value) {
    return value.orElse(JsonNull.NULL);
  }
}
