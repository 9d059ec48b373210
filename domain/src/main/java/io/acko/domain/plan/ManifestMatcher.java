package io.acko.domain.plan;

import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import io.acko.domain.json.Quantity;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks whether an object from the API server contains every value of a desired object.
 *
 * <p>The API server adds defaults, normalizes quantities ({@code 1024Mi} to {@code 1Gi}) and drops
 * zero values ({@code value: ""}), and other controllers add list items. An equality check would
 * therefore cause a write in every reconcile.
 */
final class ManifestMatcher {

  /** Fields in which the API server replaces a zero value with a default. */
  private static final Set<String> DEFAULTED_FIELDS =
      Set.of(
          "apiVersion",
          "failureThreshold",
          "imagePullPolicy",
          "path",
          "periodSeconds",
          "protocol",
          "scheme",
          "successThreshold",
          "terminationMessagePath",
          "terminationMessagePolicy",
          "timeoutSeconds");

  private ManifestMatcher() {}

  static boolean matches(JsonValue observed, JsonValue desired) {
    return observed.equals(desired)
        || switch (desired) {
          case JsonObject map ->
              observed instanceof JsonObject actual && matchesObject(actual, map);
          case JsonArray list ->
              observed instanceof JsonArray actual && matchesList(actual.items(), list.items());
          case JsonString _, JsonNumber _, JsonBoolean _, JsonNull _ ->
              sameScalar(observed, desired);
        };
  }

  /** Returns the paths of the most specific desired values that do not match. */
  static List<String> differences(String path, JsonValue observed, JsonValue desired) {
    if (matches(observed, desired)) {
      return List.of();
    }
    List<String> paths = new ArrayList<>();
    if (desired instanceof JsonObject map && observed instanceof JsonObject actual) {
      map.entries()
          .forEach(
              (name, value) -> {
                if (!matchesField(actual, name, value)) {
                  JsonValue stored = actual.get(name).orElse(JsonNull.NULL);
                  paths.addAll(differences(FieldPath.entry(path, name), stored, value));
                }
              });
    } else if (desired instanceof JsonArray list && observed instanceof JsonArray actual) {
      for (int i = 0; i < list.items().size(); i++) {
        JsonValue item = list.items().get(i);
        JsonValue stored = counterpart(actual.items(), item, i).orElse(JsonNull.NULL);
        paths.addAll(differences(FieldPath.item(path, i), stored, item));
      }
    }
    return paths.isEmpty() ? List.of(path) : paths;
  }

  private static boolean matchesObject(JsonObject observed, JsonObject desired) {
    for (Map.Entry<String, JsonValue> entry : desired.entries().entrySet()) {
      if (!matchesField(observed, entry.getKey(), entry.getValue())) {
        return false;
      }
    }
    return true;
  }

  private static boolean matchesField(JsonObject observed, String name, JsonValue desired) {
    if (DEFAULTED_FIELDS.contains(name) && isUnset(desired)) {
      return true;
    }
    return observed
        .get(name)
        .map(actual -> matches(actual, desired))
        .orElseGet(() -> isUnset(desired));
  }

  /** Returns whether the API server may omit the value, as Go does for zero values. */
  private static boolean isUnset(JsonValue desired) {
    return switch (desired) {
      case JsonObject map -> map.entries().values().stream().allMatch(ManifestMatcher::isUnset);
      case JsonArray list -> list.items().isEmpty();
      case JsonString(String text) -> text.isEmpty();
      case JsonNumber(BigDecimal number) -> number.signum() == 0;
      case JsonBoolean(boolean flag) -> !flag;
      case JsonNull _ -> true;
    };
  }

  private static boolean matchesList(List<JsonValue> observed, List<JsonValue> desired) {
    for (int i = 0; i < desired.size(); i++) {
      JsonValue item = desired.get(i);
      Optional<JsonValue> counterpart = counterpart(observed, item, i);
      if (counterpart.isEmpty() || !matches(counterpart.get(), item)) {
        return false;
      }
    }
    // A list of named items may contain additional items. Other lists must have the same size.
    return desired.stream().allMatch(item -> name(item).isPresent())
        || observed.size() == desired.size();
  }

  /**
   * Finds the observed list item to compare with a desired item: by name if the desired item has a
   * name, and otherwise by position.
   */
  private static Optional<JsonValue> counterpart(
      List<JsonValue> observed, JsonValue item, int index) {
    Optional<String> name = name(item);
    if (name.isPresent()) {
      return observed.stream().filter(actual -> name(actual).equals(name)).findFirst();
    }
    return index < observed.size() ? Optional.of(observed.get(index)) : Optional.empty();
  }

  /**
   * Returns the value that identifies an item in its list, such as the path of a volume mount or
   * the name of a container.
   */
  private static Optional<String> name(JsonValue item) {
    JsonObject map = item.asMap();
    return map.text("mountPath")
        .or(() -> map.text("uid"))
        .or(() -> map.text("name"))
        .or(() -> map.text("metadata", "name"))
        // The API server drops an empty name.
        .filter(name -> !name.isEmpty());
  }

  private static boolean sameScalar(JsonValue observed, JsonValue desired) {
    Optional<String> actual = observed.asText();
    Optional<String> text = desired.asText();
    return actual.equals(text)
        || (actual.isPresent() && text.isPresent() && Quantity.same(actual.get(), text.get()));
  }
}
