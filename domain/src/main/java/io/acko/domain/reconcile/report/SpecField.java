package io.acko.domain.reconcile.report;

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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A field of a rejected spec, together with its value in the last applied spec.
 *
 * @param name the last key of the path
 * @param owner the name of the nearest list item around the field, such as an Aerospike namespace
 *     or a sidecar; empty if there is no such item
 * @param value empty if the user has removed the field
 * @param applied empty if the applied spec lacks the field
 * @param newItem the path of the list item around the field, if the applied spec lacks that item
 */
record SpecField(
    String path,
    String name,
    String owner,
    Optional<JsonValue> value,
    Optional<JsonValue> applied,
    Optional<String> newItem) {
  private static final int MAX_VALUE_LENGTH = 60;

  private static final Pattern SENSITIVE =
      Pattern.compile("(?i)pass|pwd|secret|token|credential|key\\b|\\.(env|args|command)\\b");

  /** The fields whose text is a setting. Other text is free-form, and could contain a secret. */
  private static final Pattern SETTING =
      Pattern.compile("\\.(aerospikeConfig|resources)\\.|\\.image$");

  /**
   * Returns the fields that hold a value, and the sections and list items that were added or
   * removed.
   *
   * @param locate converts a path in the two documents to the path in the resource
   */
  static List<SpecField> of(JsonObject desired, JsonObject applied, UnaryOperator<String> locate) {
    List<SpecField> fields = new ArrayList<>();
    new SpecField("", "", "", Optional.of(desired), Optional.of(applied), Optional.empty())
        .addEntries(desired, fields);
    return fields.stream().map(field -> field.at(locate)).toList();
  }

  private SpecField at(UnaryOperator<String> locate) {
    return new SpecField(locate.apply(path), name, owner, value, applied, newItem.map(locate));
  }

  private void addTo(List<SpecField> fields) {
    switch (value.orElse(JsonObject.EMPTY)) {
      case JsonObject section when !section.isEmpty() -> addEntries(section, fields);
      case JsonArray list when !list.maps().isEmpty() -> addItems(list, fields);
      case JsonObject _, JsonArray _, JsonString _, JsonNumber _, JsonBoolean _, JsonNull _ ->
          fields.add(this);
    }
  }

  private void addEntries(JsonObject section, List<SpecField> fields) {
    JsonObject before = applied.map(JsonValue::asMap).orElse(JsonObject.EMPTY);
    TreeSet<String> keys = new TreeSet<>(section.entries().keySet());
    keys.addAll(before.entries().keySet());
    for (String key : keys) {
      new SpecField(
              FieldPath.entry(path, key), key, owner, section.get(key), before.get(key), newItem)
          .addTo(fields);
    }
  }

  /** Items are paired by their names, so that a reordered list does not count as a change. */
  private void addItems(JsonArray list, List<SpecField> fields) {
    JsonArray before = applied.map(JsonValue::asList).orElse(JsonArray.EMPTY);
    Map<String, JsonValue> unpaired = new LinkedHashMap<>();
    for (int i = 0; i < before.items().size(); i++) {
      unpaired.put(identity(before, i), before.items().get(i));
    }

    for (int i = 0; i < list.items().size(); i++) {
      JsonValue item = list.items().get(i);
      String itemPath = FieldPath.item(path, i);
      String itemName = item.asMap().text("name").orElse(owner);
      Optional<JsonValue> earlier = Optional.ofNullable(unpaired.remove(identity(list, i)));
      boolean isNew = earlier.isEmpty() && newItem.isEmpty();
      if (isNew) {
        fields.add(new SpecField(itemPath, name, itemName, Optional.of(item), earlier, newItem));
      }
      Optional<String> around = isNew ? Optional.of(itemPath) : newItem;
      new SpecField(itemPath, name, itemName, Optional.of(item), earlier, around).addTo(fields);
    }
    if (!unpaired.isEmpty()) {
      fields.add(this);
    }
  }

  private static String identity(JsonArray list, int index) {
    return new FieldPath(List.of(new FieldPath.Item(index))).identity(list);
  }

  boolean isChanged() {
    return !value.equals(applied);
  }

  /** Returns the value as text, or the items of a list of values. A section has no such text. */
  List<String> texts() {
    return value.map(SpecField::texts).orElse(List.of());
  }

  private static List<String> texts(JsonValue value) {
    return value.asText().map(List::of).orElseGet(() -> value.asList().texts());
  }

  /**
   * Formats a value of this field for a message; empty if it is a section or could be a secret.
   *
   * @param isQuoted whether the message quotes an error that contains the value anyway
   */
  Optional<String> display(JsonValue one, boolean isQuoted) {
    boolean isFreeText = one instanceof JsonString || one instanceof JsonArray;
    boolean isHarmless = !isFreeText || isQuoted || SETTING.matcher(path).find();
    if (texts(one).isEmpty() || !isHarmless || SENSITIVE.matcher(path).find()) {
      return Optional.empty();
    }
    String line = JsonPrinter.display(one).replaceAll("\\p{Cntrl}", " ");
    String text = JsonPrinter.abbreviate(line, MAX_VALUE_LENGTH);
    return Optional.of(one instanceof JsonString ? "'" + text + "'" : text);
  }
}
