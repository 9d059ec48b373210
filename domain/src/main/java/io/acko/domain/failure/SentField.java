package io.acko.domain.failure;

import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The place in a sent object to which an error of the API server refers.
 *
 * @param path the steps from the object to the field, without the API server's shortcuts
 * @param ancestors the object, and each value on the way to the field
 * @param value empty if the field was not sent
 */
public record SentField(FieldPath path, List<JsonValue> ancestors, Optional<JsonValue> value) {
  /** One step of a path: a field name, or in brackets an index, a map key or an item's keys. */
  private static final Pattern STEP = Pattern.compile("\\[([^\\]]*)\\]|([^.\\[]+)");

  /** Server-side apply names a list item by its keys, as in {@code ports[port=80,name="a"]}. */
  private static final Pattern ITEM_KEY = Pattern.compile("(\\w+)=(?:\"([^\"]*)\"|(-?\\d+))");

  public SentField {
    ancestors = List.copyOf(ancestors);
  }

  /**
   * Returns the places that a path of the API server can mean. There are several if the path leaves
   * out a list index, and none if the structure around the field was not sent.
   */
  public static List<SentField> find(JsonObject body, String path) {
    List<SentField> found =
        List.of(new SentField(new FieldPath(List.of()), List.of(), Optional.of(asValidated(body))));
    for (MatchResult step : STEP.matcher(path).results().toList()) {
      String text = step.group(1) == null ? step.group() : step.group(1);
      found = found.stream().flatMap(field -> field.below(text)).toList();
    }
    return found.stream().filter(field -> !field.ancestors().isEmpty()).toList();
  }

  /** The API server puts a volume for each PVC template in front of a StatefulSet's volumes. */
  private static JsonObject asValidated(JsonObject body) {
    List<JsonObject> claims =
        body.objects("spec", "volumeClaimTemplates")
            .map(template -> JsonObject.of("name", template.text("metadata", "name").orElse("")))
            .map(volume -> volume.with("persistentVolumeClaim", JsonObject.EMPTY))
            .toList();
    if (claims.isEmpty()) {
      return body;
    }
    Stream<JsonObject> others = body.objects("spec", "template", "spec", "volumes");
    JsonObject pod =
        JsonObject.of("volumes", JsonArray.of(Stream.concat(claims.stream(), others).toList()));
    return body.overlaidBy(
        JsonObject.of("spec", JsonObject.of("template", JsonObject.of("spec", pod))));
  }

  private Stream<SentField> below(String step) {
    // The API server reads this required structure as an empty one if it is left out.
    if (value.isEmpty() && name().equals("podAffinityTerm")) {
      return entry(JsonObject.EMPTY, step);
    }
    return switch (value.orElse(JsonNull.NULL)) {
      case JsonObject object -> entry(object, step);
      case JsonArray list -> items(list, step);
      case JsonString _, JsonNumber _, JsonBoolean _, JsonNull _ -> Stream.empty();
    };
  }

  private Stream<SentField> entry(JsonObject object, String name) {
    // The paths of a pod template's labels and annotations leave out "metadata".
    if (!object.has(name) && object.map("metadata").has(name)) {
      return below("metadata").flatMap(metadata -> metadata.below(name));
    }
    // An error about the namespaces of an affinity term names them in the singular.
    String key = name.equals("namespace") && object.has("namespaces") ? "namespaces" : name;
    return Stream.of(child(new FieldPath.Entry(key), object.get(key)));
  }

  private Stream<SentField> items(JsonArray list, String step) {
    Stream<SentField> all =
        IntStream.range(0, list.items().size())
            .mapToObj(i -> child(new FieldPath.Item(i), Optional.of(list.items().get(i))));
    Optional<Integer> index = JsonValue.of(step).asInteger();
    if (index.isPresent()) {
      return all.filter(
          item -> item.path().steps().getLast().equals(new FieldPath.Item(index.get())));
    }
    List<MatchResult> keys = ITEM_KEY.matcher(step).results().toList();
    // Some paths have no index, such as volumeMounts.subPath.
    return keys.isEmpty()
        ? all.flatMap(item -> item.below(step))
        : all.filter(item -> keys.stream().allMatch(item::hasKey));
  }

  /** A key that was not sent has its default, such as the protocol of a port. */
  private boolean hasKey(MatchResult key) {
    String text = key.group(2) == null ? key.group(3) : key.group(2);
    return map().text(key.group(1)).map(sent -> sent.equals(text)).orElse(true);
  }

  private SentField child(FieldPath.Step step, Optional<JsonValue> child) {
    return new SentField(
        new FieldPath(Stream.concat(path.steps().stream(), Stream.of(step)).toList()),
        Stream.concat(ancestors.stream(), value.stream()).toList(),
        child);
  }

  /** Returns the name of the field; empty for a list item. */
  String name() {
    return path.steps().getLast() instanceof FieldPath.Entry(String name) ? name : "";
  }

  /** Returns whether the field is absent, or has an empty text, list or map. */
  boolean isEmpty() {
    return text().isEmpty() && map().isEmpty() && list().isEmpty();
  }

  String text() {
    return value.flatMap(JsonValue::asText).orElse("");
  }

  JsonObject map() {
    return value.orElse(JsonNull.NULL).asMap();
  }

  JsonArray list() {
    return value.orElse(JsonNull.NULL).asList();
  }

  /** Returns the object that has the field. */
  JsonObject owner() {
    return ancestors.getLast().asMap();
  }

  /** Returns the text of a field beside this one; empty if it is absent. */
  String sibling(String name) {
    return owner().text(name).orElse("");
  }

  /** Returns the nearest object around the field that has an entry of this name. */
  JsonObject enclosing(String entry) {
    return ancestors.reversed().stream()
        .map(JsonValue::asMap)
        .filter(object -> object.has(entry))
        .findFirst()
        .orElse(JsonObject.EMPTY);
  }
}
