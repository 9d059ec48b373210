package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * The merge step of server-side apply. A list with a merge key, such as the name of a container, is
 * merged item by item. Any other list is replaced.
 */
final class FieldMerge {
  /** Key fields are removed last, because an item cannot be found without them. */
  private static final List<String> KEYS =
      List.of("name", "protocol", "port", "containerPort", "uid", "mountPath");

  private final boolean keyed;

  private FieldMerge(boolean keyed) {
    this.keyed = keyed;
  }

  /**
   * Merges an applied object into the stored object.
   *
   * @param now the object that the field manager applies now
   * @param dropped the paths of the fields to remove
   */
  static JsonObject apply(String kind, JsonObject live, JsonObject now, SortedSet<String> dropped) {
    FieldMerge merge = new FieldMerge(FieldPaths.isBuiltIn(kind));
    JsonValue merged = merge.merge("", live, now);
    List<List<String>> paths = new ArrayList<>(dropped.stream().map(FieldPaths::steps).toList());
    paths.sort(Comparator.comparingInt(path -> KEYS.indexOf(path.getLast())));
    for (List<String> path : paths) {
      merged = without(merged, path);
    }
    // Restores maps that were applied as empty.
    return merge.merge("", merged, now).asMap();
  }

  private JsonValue merge(String name, JsonValue live, JsonValue now) {
    if (live instanceof JsonObject lower && now instanceof JsonObject upper && !isAtomic(name)) {
      TreeMap<String, JsonValue> merged = new TreeMap<>(lower.entries());
      upper
          .entries()
          .forEach((key, value) -> merged.merge(key, value, (old, next) -> merge(key, old, next)));
      return new JsonObject(merged);
    }
    boolean items = keyed || name.equals("ownerReferences") || name.equals("finalizers");
    if (items && live instanceof JsonArray lower && now instanceof JsonArray upper) {
      return isKeyed(upper) && isKeyed(lower) ? mergeKeyed(lower, upper) : now;
    }
    return now;
  }

  private JsonArray mergeKeyed(JsonArray live, JsonArray now) {
    List<JsonValue> merged = new ArrayList<>();
    for (JsonValue item : now.items()) {
      merged.add(find(live, item).map(old -> merge("", old, item)).orElse(item));
    }
    for (JsonValue item : live.items()) {
      if (find(now, item).isEmpty()) {
        merged.add(item);
      }
    }
    return JsonArray.of(merged);
  }

  /** Removes a field and any parents that become empty. */
  private static JsonValue without(JsonValue document, List<String> steps) {
    String step = steps.getFirst();
    List<String> rest = steps.subList(1, steps.size());
    if (document instanceof JsonObject map) {
      Optional<JsonValue> below = map.get(step);
      if (below.isEmpty()) {
        return map;
      }
      JsonValue left = rest.isEmpty() ? JsonObject.EMPTY : without(below.get(), rest);
      return left.isEmpty() ? map.without(step) : map.with(step, left);
    }
    if (document instanceof JsonArray list && step.startsWith(FieldPaths.ITEM)) {
      return withoutItem(list, step.substring(FieldPaths.ITEM.length()), rest);
    }
    return document;
  }

  private static JsonArray withoutItem(JsonArray list, String key, List<String> rest) {
    List<JsonValue> items = new ArrayList<>();
    for (JsonValue item : list.items()) {
      JsonValue left =
          !FieldPaths.key(item).equals(Optional.of(key))
              ? item
              : rest.isEmpty() ? JsonObject.EMPTY : unlessNameless(item, without(item, rest));
      if (!left.isEmpty()) {
        items.add(left);
      }
    }
    return JsonArray.of(items);
  }

  /**
   * Returns {@code left}, which is what remains of a list item after a field was removed. If the
   * removal changed the item's merge key and other fields remain, returns the unchanged item
   * instead.
   */
  private static JsonValue unlessNameless(JsonValue item, JsonValue left) {
    boolean same = FieldPaths.key(left).equals(FieldPaths.key(item));
    return same || left.isEmpty() ? left : item;
  }

  private static boolean isKeyed(JsonArray list) {
    return list.items().stream().allMatch(item -> FieldPaths.key(item).isPresent());
  }

  private static boolean isAtomic(String name) {
    return name.equals("selector") || name.equals("nodeSelector");
  }

  private static Optional<JsonValue> find(JsonArray list, JsonValue item) {
    Optional<String> key = FieldPaths.key(item);
    return list.items().stream().filter(one -> FieldPaths.key(one).equals(key)).findFirst();
  }
}
