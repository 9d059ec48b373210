package io.acko.domain.admission;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.failure.Severity;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Limits the size of a spec, so that no rule and no policy does unbounded work. The limits are
 * checked before anything else reads the spec.
 */
public final class SpecLimits {
  /**
   * The key that marks a spec from which unreadable fields were removed. For example, {@link
   * #bounded} removes a field that exceeds a limit, and adds this key to the spec. The value names
   * one of the fields and the reason.
   */
  public static final String UNREADABLE = PersistedKey.UNREADABLE.key();

  /**
   * The maximum length of a key or a string, in characters. Strings in the {@link #LONG_TEXTS}
   * fields may be longer.
   */
  public static final int MAX_LENGTH = 4096;

  /**
   * Fields that may hold scripts or certificates. The operator passes them to Kubernetes unchanged.
   */
  public static final Set<String> LONG_TEXTS =
      Set.of("annotations", "args", "command", "env", "customRules");

  private static final int MAX_DEPTH = 32;
  private static final int MAX_VALUES = 10_000;

  private SpecLimits() {}

  /**
   * Returns the maximum length of a list. Nested lists, such as the volumes of racks, have lower
   * limits, because their lengths multiply the work of a rule.
   */
  public static int maxItems(String field) {
    return switch (field) {
      case "racks" -> 32;
      case "volumes", "sidecars", "initContainers" -> 128;
      default -> 1024;
    };
  }

  /** Returns the spec with {@link #UNREADABLE} in place of the fields that exceed a limit. */
  public static JsonObject bounded(JsonObject spec) {
    TreeMap<String, JsonValue> result = new TreeMap<>(spec.entries());
    boolean isCut = false;
    int remaining = MAX_VALUES;
    for (Map.Entry<String, JsonValue> field : spec.entries().entrySet()) {
      String name = field.getKey();
      Optional<String> excess = excess(name, field.getValue(), 1, /* inLongText= */ false);
      int size = excess.isPresent() ? 0 : size(field.getValue());
      if (excess.isPresent() || size > remaining) {
        String why = excess.orElse(name + " takes the spec beyond " + MAX_VALUES + " values");
        result.remove(name);
        result.put(UNREADABLE, JsonValue.of("spec." + why));
        isCut = true;
      } else {
        remaining -= size;
      }
    }
    return isCut ? new JsonObject(result) : spec;
  }

  /**
   * Returns an error if the spec exceeds a limit. The error is also returned after {@link #bounded}
   * has removed the oversized fields.
   */
  public static Optional<ValidationFinding> violation(JsonObject spec) {
    return bounded(spec)
        .text(UNREADABLE)
        .map(
            why ->
                new ValidationFinding(
                    "resource-too-large",
                    Severity.ERROR,
                    "spec",
                    "",
                    "cannot be read: " + why,
                    "remove that field or make it smaller"));
  }

  /** Returns the path of the first value that exceeds a limit, followed by that limit. */
  private static Optional<String> excess(
      String name, JsonValue value, int depth, boolean inLongText) {
    boolean mayBeLong = inLongText || LONG_TEXTS.contains(name);
    int maxItems = maxItems(name);
    if (name.length() > MAX_LENGTH) {
      return Optional.of("* has a key of more than " + MAX_LENGTH + " characters");
    }
    if (depth > MAX_DEPTH) {
      return Optional.of(name + " is nested more than " + MAX_DEPTH + " levels deep");
    }
    return switch (value) {
      case JsonString(String text) when text.length() > MAX_LENGTH && !mayBeLong ->
          Optional.of(name + " has more than " + MAX_LENGTH + " characters");
      case JsonArray list when list.items().size() > maxItems ->
          Optional.of(name + " has more than " + maxItems + " items");
      case JsonArray list ->
          list.items().stream()
              .flatMap(item -> excess("[*]", item, depth + 1, mayBeLong).stream())
              .findFirst()
              .map(name::concat);
      case JsonObject object ->
          object.entries().entrySet().stream()
              .flatMap(one -> excess(one.getKey(), one.getValue(), depth + 1, mayBeLong).stream())
              .findFirst()
              .map(path -> name + "." + path);
      case JsonString _, JsonNumber _, JsonBoolean _, JsonNull _ -> Optional.empty();
    };
  }

  private static int size(JsonValue value) {
    Collection<JsonValue> children =
        value instanceof JsonObject object ? object.entries().values() : value.asList().items();
    return 1 + children.stream().mapToInt(SpecLimits::size).sum();
  }
}
