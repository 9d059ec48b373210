package io.acko.domain.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The path of a field in a JSON document, such as {@code racks[1].id} or {@code labels["a.b/c"]}.
 */
public record FieldPath(List<Step> steps) {
  /** Matches one step: a quoted key (group 1), a list index (group 2) or a plain key (group 3). */
  private static final Pattern STEP =
      Pattern.compile("\\[\"([^\"]*)\"]|\\[(\\d{1,9})]|([^.\\[\\]]+)");

  private static final List<String> IDENTITIES = List.of("name", "id", "containerName");

  /** One step of a path. */
  public sealed interface Step {}

  /** Selects a map entry by key. */
  public record Entry(String name) implements Step {}

  /** Selects a list item by 0-based index. */
  public record Item(int index) implements Step {}

  public FieldPath {
    steps = List.copyOf(steps);
  }

  public static FieldPath parse(String text) {
    List<Step> steps = new ArrayList<>();
    Matcher step = STEP.matcher(text);
    while (step.find()) {
      String index = step.group(2);
      steps.add(
          index == null
              ? new Entry(step.group(3) == null ? step.group(1) : step.group(3))
              : new Item(Integer.parseInt(index)));
    }
    return new FieldPath(steps);
  }

  /** Appends a map key to a path. */
  public static String entry(String path, String name) {
    if (!isPlain(name)) {
      return path + "[\"" + name.replace('"', '\'') + "\"]";
    }
    return path.isEmpty() ? name : path + "." + name;
  }

  /**
   * Returns whether a key can be written without brackets. This method avoids a regular expression,
   * because it runs for every field that a rule reads.
   */
  private static boolean isPlain(String name) {
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if (c == '.' || c == '[' || c == ']' || c == '"') {
        return false;
      }
    }
    return !name.isEmpty();
  }

  /** Appends a list index to a path. */
  public static String item(String path, int index) {
    return path + "[" + index + "]";
  }

  /** Returns the value at this path. */
  public Optional<JsonValue> in(JsonValue document) {
    List<JsonValue> valuesAlong = valuesAlong(document);
    return valuesAlong.size() == steps.size() + 1
        ? Optional.of(valuesAlong.getLast())
        : Optional.empty();
  }

  /** Returns how many steps of this path exist in a document. */
  public int existingSteps(JsonValue document) {
    return valuesAlong(document).size() - 1;
  }

  /**
   * Returns a form of this path that stays the same when a list is reordered. Each list index is
   * replaced by the item's {@code name}, {@code id} or {@code containerName}: {@code racks[1]} may
   * become {@code /racks/id=7}. An item that has none of these fields keeps its index.
   */
  public String identity(JsonValue document) {
    List<JsonValue> valuesAlong = valuesAlong(document);
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < steps.size(); i++) {
      JsonValue at = i + 1 < valuesAlong.size() ? valuesAlong.get(i + 1) : JsonNull.NULL;
      text.append('/')
          .append(
              switch (steps.get(i)) {
                case Entry(String name) -> name;
                case Item(int index) -> name(at).orElse("[" + index + "]");
              });
    }
    return text.toString();
  }

  private static Optional<String> name(JsonValue item) {
    return IDENTITIES.stream()
        .flatMap(field -> item.asMap().text(field).map(text -> field + "=" + text).stream())
        .findFirst();
  }

  /** Returns the document followed by the value at each step that exists. */
  private List<JsonValue> valuesAlong(JsonValue document) {
    List<JsonValue> valuesAlong = new ArrayList<>(List.of(document));
    for (Step step : steps) {
      Optional<JsonValue> next = next(valuesAlong.getLast(), step);
      if (next.isEmpty()) {
        return valuesAlong;
      }
      valuesAlong.add(next.get());
    }
    return valuesAlong;
  }

  private static Optional<JsonValue> item(List<JsonValue> items, int index) {
    return index < items.size() ? Optional.of(items.get(index)) : Optional.empty();
  }

  private static Optional<JsonValue> next(JsonValue at, Step step) {
    return switch (step) {
      case Entry(String name) -> at.asMap().get(name);
      case Item(int index) -> item(at.asList().items(), index);
    };
  }
}
