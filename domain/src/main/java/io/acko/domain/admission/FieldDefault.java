package io.acko.domain.admission;

import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A value that is filled in where none is.
 *
 * @param when whether an object needs it
 */
record FieldDefault(String path, Predicate<JsonObject> when, JsonValue value) {

  /**
   * The object with the value, if it needs it and has none.
   *
   * <p>A stored object that has gone on without it goes on so: filled in by an unrelated change, it
   * would restart pods that nobody asked to restart.
   */
  JsonObject in(JsonObject object, Optional<JsonObject> stored) {
    boolean open = isOpen(object) && when.test(object);
    boolean wentWithout = stored.filter(before -> when.test(before) && isOpen(before)).isPresent();
    return open && !wentWithout ? put(object, List.of(path.split("\\."))) : object;
  }

  /** Whether nothing is there; zero and the empty text are nothing, as in the peer. */
  private boolean isOpen(JsonObject object) {
    return FieldPath.parse(path)
        .in(object)
        .filter(
            given ->
                !given.isEmpty()
                    && given.asText().filter(t -> t.isEmpty() || t.equals("0")).isEmpty())
        .isEmpty();
  }

  /** The object with the value; as it is where something else than a map is in the way. */
  private JsonObject put(JsonObject map, List<String> names) {
    String name = names.getFirst();
    if (names.size() == 1) {
      return map.with(name, value);
    }
    JsonValue inside = map.get(name).orElse(JsonObject.EMPTY);
    if (!(inside instanceof JsonObject) && !inside.isEmpty()) {
      return map;
    }
    JsonObject changed = put(inside.asMap(), names.subList(1, names.size()));
    return changed.equals(inside.asMap()) ? map : map.with(name, changed);
  }
}
