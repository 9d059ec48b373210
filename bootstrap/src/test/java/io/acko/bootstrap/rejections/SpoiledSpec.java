package io.acko.bootstrap.rejections;

import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A valid spec with one mistake. Some mistakes turn out to be harmless, such as an optional field
 * that is left out; the API server decides that.
 *
 * @param path the field that was changed
 * @param mistake what was done to it
 */
record SpoiledSpec(String path, String mistake, JsonObject spec) {
  private static final String MALFORMED = "../No:good!";

  /** Returns every mistake at and below a path, such as {@code spec.podSpec.tolerations}. */
  static List<SpoiledSpec> below(String root, JsonObject spec) {
    return of("spec", spec, JsonValue::asMap).filter(one -> one.path().startsWith(root)).toList();
  }

  /** Walks a value; {@code replace} returns the whole spec with another value in its place. */
  private static Stream<SpoiledSpec> of(
      String path, JsonValue value, Function<JsonValue, JsonObject> replace) {
    Stream<SpoiledSpec> own =
        otherValues(value)
            .filter(other -> !other.equals(value))
            .map(
                other ->
                    new SpoiledSpec(path, "is " + JsonPrinter.print(other), replace.apply(other)));
    return Stream.concat(
        own,
        value instanceof JsonObject object
            ? ofFields(path, object, replace)
            : ofItems(path, value.asList(), replace));
  }

  private static Stream<JsonValue> otherValues(JsonValue value) {
    return switch (value) {
      case JsonString _ -> Stream.of(JsonValue.of(""), JsonValue.of(MALFORMED));
      case JsonNumber _ -> Stream.of(JsonValue.of(-1), JsonValue.of(0), JsonValue.of(70_000));
      case JsonBoolean _ -> Stream.of(JsonValue.of(true), JsonValue.of(false));
      case JsonObject _ -> Stream.of(JsonObject.EMPTY);
      case JsonArray _ -> Stream.of(JsonArray.EMPTY);
      case JsonNull _ -> Stream.empty();
    };
  }

  private static Stream<SpoiledSpec> ofFields(
      String path, JsonObject object, Function<JsonValue, JsonObject> replace) {
    List<SpoiledSpec> all = new ArrayList<>();
    // This is an unknown field of a structure, or a malformed key of a map.
    JsonObject extended = object.with("no good", JsonValue.of("1"));
    all.add(new SpoiledSpec(FieldPath.entry(path, "no good"), "is added", replace.apply(extended)));
    object
        .entries()
        .forEach(
            (name, value) -> {
              String field = FieldPath.entry(path, name);
              all.add(new SpoiledSpec(field, "is left out", replace.apply(object.without(name))));
              of(field, value, other -> replace.apply(object.with(name, other))).forEach(all::add);
            });
    return all.stream();
  }

  private static Stream<SpoiledSpec> ofItems(
      String path, JsonArray list, Function<JsonValue, JsonObject> replace) {
    List<SpoiledSpec> all = new ArrayList<>();
    int size = list.items().size();
    if (size > 0) {
      JsonArray longer = withItem(list, size, list.items().getLast());
      all.add(
          new SpoiledSpec(FieldPath.item(path, size), "repeats an item", replace.apply(longer)));
    }
    for (int i = 0; i < size; i++) {
      int index = i;
      of(
              FieldPath.item(path, i),
              list.items().get(i),
              other -> replace.apply(withItem(list, index, other)))
          .forEach(all::add);
    }
    return all.stream();
  }

  private static JsonArray withItem(JsonArray list, int index, JsonValue item) {
    List<JsonValue> items = new ArrayList<>(list.items());
    if (index < items.size()) {
      items.set(index, item);
    } else {
      items.add(item);
    }
    return JsonArray.of(items);
  }

  @Override
  public String toString() {
    return path + " " + mistake;
  }
}
