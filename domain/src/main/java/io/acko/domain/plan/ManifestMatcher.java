package io.acko.domain.plan;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.Quantity;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Whether an object from the API server holds every value of a wanted one.
 *
 * <p>The server adds defaults, rewrites quantities ({@code 1024Mi} to {@code 1Gi}) and drops zero
 * values ({@code value: ""}), and others add list items; comparing for equality would write at
 * every pass for ever.
 */
final class ManifestMatcher {

  /** Fields in which the server takes a zero value for none and puts its default there. */
  private static final Set<String> FILLED_WHEN_UNSET =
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

  static boolean holds(JsonValue observed, JsonValue wanted) {
    return observed.equals(wanted)
        || switch (wanted) {
          case JsonObject map -> observed instanceof JsonObject seen && holdsAll(seen, map);
          case JsonArray list ->
              observed instanceof JsonArray seen && holdsEach(seen.items(), list.items());
          case JsonString _, JsonNumber _, JsonBoolean _, JsonNull _ ->
              sameScalar(observed, wanted);
        };
  }

  private static boolean holdsAll(JsonObject observed, JsonObject wanted) {
    for (Map.Entry<String, JsonValue> entry : wanted.entries().entrySet()) {
      if (!holdsField(observed, entry.getKey(), entry.getValue())) {
        return false;
      }
    }
    return true;
  }

  private static boolean holdsField(JsonObject observed, String name, JsonValue wanted) {
    if (FILLED_WHEN_UNSET.contains(name) && isUnset(wanted)) {
      return true;
    }
    return observed.get(name).map(seen -> holds(seen, wanted)).orElseGet(() -> isUnset(wanted));
  }

  /** Whether the server may drop this: Go leaves out zero values, and what holds nothing else. */
  private static boolean isUnset(JsonValue wanted) {
    return switch (wanted) {
      case JsonObject map -> map.entries().values().stream().allMatch(ManifestMatcher::isUnset);
      case JsonArray list -> list.items().isEmpty();
      case JsonString(String text) -> text.isEmpty();
      case JsonNumber(BigDecimal number) -> number.signum() == 0;
      case JsonBoolean(boolean flag) -> !flag;
      case JsonNull _ -> true;
    };
  }

  private static boolean holdsEach(List<JsonValue> observed, List<JsonValue> wanted) {
    for (int i = 0; i < wanted.size(); i++) {
      JsonValue item = wanted.get(i);
      Optional<JsonValue> counterpart = counterpart(observed, item, i);
      if (counterpart.isEmpty() || !holds(counterpart.get(), item)) {
        return false;
      }
    }
    // Items that can be told apart by a name may have company; bare values may not.
    return wanted.stream().allMatch(item -> name(item).isPresent())
        || observed.size() == wanted.size();
  }

  private static Optional<JsonValue> counterpart(
      List<JsonValue> observed, JsonValue item, int index) {
    Optional<String> name = name(item);
    if (name.isPresent()) {
      return observed.stream().filter(seen -> name(seen).equals(name)).findFirst();
    }
    return index < observed.size() ? Optional.of(observed.get(index)) : Optional.empty();
  }

  private static Optional<String> name(JsonValue item) {
    JsonObject map = item.asMap();
    return map.text("mountPath")
        .or(() -> map.text("uid"))
        .or(() -> map.text("name"))
        .or(() -> map.text("metadata", "name"))
        // The server drops an empty one.
        .filter(name -> !name.isEmpty());
  }

  private static boolean sameScalar(JsonValue observed, JsonValue wanted) {
    Optional<String> seen = observed.asText();
    Optional<String> text = wanted.asText();
    return seen.equals(text)
        || (seen.isPresent() && text.isPresent() && Quantity.same(seen.get(), text.get()));
  }
}
