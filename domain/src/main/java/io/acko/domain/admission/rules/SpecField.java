package io.acko.domain.admission.rules;

import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A part of a document that knows its path; what is not there is a part with null. */
public record SpecField(String path, JsonValue value) {
  private static final String EACH = "[*]";

  /** The part under a name, and a name below that. */
  public SpecField at(String... names) {
    SpecField part = this;
    for (String name : names) {
      part =
          new SpecField(
              FieldPath.entry(part.path, name), part.value.asMap().get(name).orElse(JsonNull.NULL));
    }
    return part;
  }

  /**
   * Returns the parts at dotted paths below this one, such as {@code users[*].name}. {@code [*]}
   * selects every item of a list.
   */
  public Stream<SpecField> select(String... paths) {
    return Stream.of(paths).flatMap(this::select);
  }

  private Stream<SpecField> select(String dottedPath) {
    Stream<SpecField> parts = Stream.of(this);
    for (String step : dottedPath.split("\\.", -1)) {
      parts =
          step.endsWith(EACH)
              ? parts.flatMap(part -> part.at(step.replace(EACH, "")).items())
              : parts.map(part -> part.at(step));
    }
    return parts;
  }

  /** Returns whether this is an integer in the inclusive range. */
  public boolean isInRange(int min, int max) {
    return value.asInteger().filter(number -> number >= min && number <= max).isPresent();
  }

  /** Every item of a list; none of anything else. */
  public Stream<SpecField> items() {
    List<JsonValue> items = value.asList().items();
    return IntStream.range(0, items.size())
        .mapToObj(i -> new SpecField(FieldPath.item(path, i), items.get(i)));
  }

  /** Every entry of a map; none of anything else. */
  public Stream<SpecField> entries() {
    return value.asMap().entries().entrySet().stream()
        .map(entry -> new SpecField(FieldPath.entry(path, entry.getKey()), entry.getValue()));
  }

  public JsonObject map() {
    return value.asMap();
  }

  /** The scalar as a text, unless it is empty. */
  public Optional<String> text() {
    return value.asText().filter(text -> !text.isEmpty());
  }

  /** Whether it is exactly this text. */
  public boolean is(String text) {
    return value.asText().equals(Optional.of(text));
  }

  public boolean isTrue() {
    return is("true");
  }

  /** Whether anything but null is there. */
  public boolean isPresent() {
    return value != JsonNull.NULL;
  }

  /** Whether a map is there. */
  public boolean isMap() {
    return value instanceof JsonObject;
  }

  /** This, if anything is there. */
  public Stream<SpecField> ifPresent() {
    return isPresent() ? Stream.of(this) : Stream.empty();
  }

  /** A rule is broken here; the first word of its sentences is what stands here. */
  public RuleMatch spot(Object... more) {
    return RuleMatch.of(path, value, more);
  }

  /** Reports this value as invalid, with only the given message arguments. */
  public RuleMatch spotWith(Object... arguments) {
    return new RuleMatch(path, spot().value(), missing(arguments).words());
  }

  /** A rule is broken because something is missing here; its sentences have only these words. */
  public RuleMatch missing(Object... words) {
    return RuleMatch.missing(path, words);
  }
}
