package io.acko.domain.admission;

import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.EffectiveSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A default value for one field.
 *
 * @param when whether the default applies to an object
 */
record FieldDefault(String path, Predicate<JsonObject> when, JsonValue value) {

  /**
   * Returns the object with the default added, if the default applies and the field is unset.
   *
   * <p>There is one exception. If the stored object already met the condition {@code when} and
   * lacked the field, the field stays unset. Otherwise an unrelated update would add the default,
   * and so restart the pods.
   */
  JsonObject applyTo(JsonObject object, Optional<JsonObject> stored) {
    boolean unset = isUnset(object) && when.test(object);
    boolean storedWithout =
        stored.filter(before -> when.test(before) && isUnset(before)).isPresent();
    return unset && !storedWithout ? put(object, List.of(path.split("\\."))) : object;
  }

  /** As in the Go operator, zero and the empty string count as unset. */
  private boolean isUnset(JsonObject object) {
    return FieldPath.parse(path).in(object).map(EffectiveSpec::isUnset).orElse(true);
  }

  /** Leaves the object unchanged if a parent of the field is not a map. */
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
