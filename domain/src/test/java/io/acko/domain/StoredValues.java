package io.acko.domain;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Lists the values of stored objects, without what differs between two runs of the same code. Two
 * builds that store the same therefore have the same list.
 */
final class StoredValues {
  /** The digest covers the owner's UID, and the generation counts the writes of one run. */
  private static final Set<String> VARYING_KEYS =
      Set.of("acko.io/manifest-digest", "generation", "managedFields");

  /**
   * A UID, a time, the resource version in the JSON text of a template's snapshot, or the generated
   * name of the operator's Kubernetes namespace.
   */
  private static final Pattern VARYING_TEXT =
      Pattern.compile(
          "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"
              + "|\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z"
              + "|(?<=resourceVersion\\\\\":\\\\\")\\d+"
              + "|(?<=acko.io/operator-namespace = \")[^\"]+");

  private StoredValues() {}

  /** Returns one entry for each value, such as {@code Service/demo.spec.clusterIP = "None"}. */
  static SortedSet<String> of(List<JsonObject> objects) {
    SortedSet<String> values = new TreeSet<>();
    for (JsonObject object : objects) {
      String name =
          object.text("kind").orElse("") + "/" + object.text("metadata", "name").orElse("");
      if (object.has("kind", "AerospikeCluster")) {
        // This status has the addresses and Kubernetes nodes of one run. The frozen statuses cover
        // how its sections are written, so only their names count here.
        object.map("status").entries().keySet().forEach(key -> values.add(name + ".status." + key));
        addValues(name, object.without("status"), values);
      } else {
        addValues(name, object, values);
      }
    }
    return values;
  }

  private static void addValues(String path, JsonValue value, Set<String> values) {
    switch (value) {
      case JsonObject object when !object.isEmpty() ->
          object.entries().entrySet().stream()
              .filter(
                  entry -> !(path.contains(".metadata") && VARYING_KEYS.contains(entry.getKey())))
              .forEach(entry -> addValues(path + "." + entry.getKey(), entry.getValue(), values));
      case JsonArray array when !array.items().isEmpty() -> {
        for (int index = 0; index < array.items().size(); index++) {
          addValues(path + "[" + index + "]", array.items().get(index), values);
        }
      }
      default ->
          values.add(VARYING_TEXT.matcher(path + " = " + JsonPrinter.print(value)).replaceAll("*"));
    }
  }
}
