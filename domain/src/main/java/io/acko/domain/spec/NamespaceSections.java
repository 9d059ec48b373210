package io.acko.domain.spec;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Finds the Aerospike namespaces in an {@code aerospikeConfig}.
 *
 * <p>Most users write a list under the key {@code namespaces}. Validation also accepts the key
 * {@code namespace}, and a map under a key that includes the name, such as {@code namespace test}.
 * The server runs the namespace in each case. Always read namespaces through this class, because
 * the safety checks cannot protect a namespace that they do not see.
 */
public final class NamespaceSections {
  private static final List<String> KEYS = List.of("namespaces", "namespace");
  private static final String NAME = "name";

  private NamespaceSections() {}

  /** Returns the settings of each namespace. The entry {@code name} has the namespace's name. */
  public static Stream<JsonObject> in(JsonObject config) {
    return keys(config)
        .flatMap(
            key ->
                nameIn(key)
                    .map(name -> named(config, key, name).stream())
                    .orElseGet(() -> config.objects(key)));
  }

  /**
   * Returns the configuration with a change applied to each namespace. The change receives the
   * settings as {@link #in} returns them. Each namespace stays under the key that the user wrote.
   */
  public static JsonObject change(JsonObject config, UnaryOperator<JsonObject> change) {
    JsonObject result = config;
    for (String key : keys(config).toList()) {
      result = result.with(key, changed(config, key, change));
    }
    return result;
  }

  private static JsonValue changed(
      JsonObject config, String key, UnaryOperator<JsonObject> change) {
    JsonValue written = config.get(key).orElseThrow();
    if (written instanceof JsonArray(List<JsonValue> items)) {
      return JsonArray.of(
          items.stream()
              .map(item -> item instanceof JsonObject namespace ? change.apply(namespace) : item)
              .toList());
    }
    return nameIn(key)
        .flatMap(name -> named(config, key, name))
        .<JsonValue>map(namespace -> change.apply(namespace).without(NAME))
        .orElse(written);
  }

  private static Stream<String> keys(JsonObject config) {
    return config.entries().keySet().stream().filter(key -> KEYS.contains(firstWord(key)));
  }

  private static String firstWord(String key) {
    int space = key.indexOf(' ');
    return space < 0 ? key : key.substring(0, space);
  }

  /** Returns {@code test} for the key {@code namespace test}; empty for a key without a name. */
  private static Optional<String> nameIn(String key) {
    int space = key.indexOf(' ');
    return space < 0 ? Optional.empty() : Optional.of(key.substring(space + 1));
  }

  /** Returns the map under a key with the name added; empty if the value is not a map. */
  private static Optional<JsonObject> named(JsonObject config, String key, String name) {
    return config
        .get(key)
        .filter(JsonObject.class::isInstance)
        .map(settings -> settings.asMap().with(NAME, JsonValue.of(name)));
  }
}
