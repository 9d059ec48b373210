package io.acko.domain.admission.rules;

import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A field of a resource, with its path. An absent field has a JSON null value. */
public record SpecField(String path, JsonValue value) {
  private static final String EACH = "[*]";

  /** Returns the nested field with these names. */
  public SpecField at(String... names) {
    SpecField field = this;
    for (String name : names) {
      field =
          new SpecField(
              FieldPath.entry(field.path, name),
              field.value.asMap().get(name).orElse(JsonNull.NULL));
    }
    return field;
  }

  /**
   * Returns the nested fields at the given dotted paths, such as {@code users[*].name}. {@code [*]}
   * selects every item of a list.
   */
  public Stream<SpecField> select(String... paths) {
    return Stream.of(paths).flatMap(this::select);
  }

  private Stream<SpecField> select(String dottedPath) {
    Stream<SpecField> fields = Stream.of(this);
    for (String step : dottedPath.split("\\.", -1)) {
      fields =
          step.endsWith(EACH)
              ? fields.flatMap(field -> field.at(step.replace(EACH, "")).items())
              : fields.map(field -> field.at(step));
    }
    return fields;
  }

  /** Returns whether this is an integer in the inclusive range. */
  public boolean isInRange(int min, int max) {
    return value.asInteger().filter(number -> number >= min && number <= max).isPresent();
  }

  /** Returns the items of this list; empty if the field is not a list. */
  public Stream<SpecField> items() {
    List<JsonValue> items = value.asList().items();
    return IntStream.range(0, items.size())
        .mapToObj(i -> new SpecField(FieldPath.item(path, i), items.get(i)));
  }

  /** Returns the entries of this map; empty if the field is not a map. */
  public Stream<SpecField> entries() {
    return value.asMap().entries().entrySet().stream()
        .map(entry -> new SpecField(FieldPath.entry(path, entry.getKey()), entry.getValue()));
  }

  public JsonObject map() {
    return value.asMap();
  }

  /** Returns the scalar as text, unless it is empty. */
  public Optional<String> text() {
    return value.asText().filter(text -> !text.isEmpty());
  }

  /** Returns whether this is a scalar with exactly this text. */
  public boolean is(String text) {
    return value.asText().equals(Optional.of(text));
  }

  public boolean isTrue() {
    return is("true");
  }

  public boolean isPresent() {
    return value != JsonNull.NULL;
  }

  public boolean isMap() {
    return value instanceof JsonObject;
  }

  /** Returns this field if it is set. */
  public Stream<SpecField> ifPresent() {
    return isPresent() ? Stream.of(this) : Stream.empty();
  }

  /** Reports this field as invalid, with its value as the first message argument. */
  public RuleMatch invalid(Object... more) {
    return RuleMatch.of(path, value, more);
  }

  /** Reports this value as invalid, with only the given message arguments. */
  public RuleMatch invalidWith(Object... arguments) {
    return new RuleMatch(path, invalid().value(), missing(arguments).arguments());
  }

  /**
   * Reports this field without a value, and with only the given message arguments. Rules use this
   * method for a missing field, and also for a field that is set if the finding should not contain
   * its value.
   */
  public RuleMatch missing(Object... words) {
    return RuleMatch.missing(path, words);
  }
}
