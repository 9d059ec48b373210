package io.acko.adapters.simulation.scenario.script.file;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.ui.text.SpellingSuggestions;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A value in a scenario file, with its location and the shared error list.
 *
 * @param path the field path; empty for the root
 */
record ScriptValue(ParsedResource file, String path, JsonValue value, List<String> errors) {
  /** The digit limits prevent overflow. */
  private static final Pattern DURATION =
      Pattern.compile("(?:(\\d{1,4})h)?(?:(\\d{1,6})m(?!s))?(?:(\\d{1,6})s)?(?:(\\d{1,6})ms)?");

  private static final String DURATION_HINT = "use a value such as 30s, 10m or 1h30m";

  static ScriptValue of(ParsedResource file, List<String> problems) {
    return new ScriptValue(file, "", file.object(), problems);
  }

  /** Returns a child field. */
  Optional<ScriptValue> child(String name) {
    String below = path.isEmpty() ? name : path + "." + name;
    return value.asMap().get(name).map(there -> new ScriptValue(file, below, there, errors));
  }

  /** Returns the list items, or records an error if this is not a list. */
  List<ScriptValue> items() {
    if (!(value instanceof JsonArray list)) {
      error("is not a list", "start each item with a dash");
      return List.of();
    }
    List<ScriptValue> items = new ArrayList<>();
    for (int i = 0; i < list.items().size(); i++) {
      items.add(new ScriptValue(file, path + "[" + i + "]", list.items().get(i), errors));
    }
    return items;
  }

  /** Records an error and its remedy. */
  void error(String why, String fix) {
    String named = path.isEmpty() ? "" : path + ": ";
    String output = value.asText().map(text -> "'" + text + "' ").orElse("");
    errors.add(file.location(path) + ": " + named + output + why + "; " + fix);
  }

  /** Returns the location as {@code file:line}. */
  String location() {
    return file.location(path);
  }

  /** Returns whether this is an object, and records an error if not. */
  boolean isObject(String fix) {
    if (value instanceof JsonObject) {
      return true;
    }
    error("is not an object", fix);
    return false;
  }

  /** Records an error for each unknown field. */
  void allowFields(List<String> names) {
    for (String name : value.asMap().entries().keySet()) {
      if (!names.contains(name)) {
        child(name)
            .ifPresent(
                part ->
                    part.error(
                        "is an unknown field" + SpellingSuggestions.hint(name, names),
                        "known fields: " + String.join(", ", names)));
      }
    }
  }

  Optional<String> text(String fix) {
    Optional<String> text = value.asText().filter(there -> !there.isBlank());
    if (text.isEmpty()) {
      error("is not a string", fix);
    }
    return text;
  }

  /** Reads the cluster from the file that this value names. */
  Optional<ParsedResource> cluster(ClusterLoader clusters, String fix) {
    Optional<String> name = text(fix);
    try {
      return name.isPresent() ? Optional.of(clusters.read(name.get())) : Optional.empty();
    } catch (InvalidScriptException unusable) {
      error("cannot be loaded", String.valueOf(unusable.getMessage()));
      return Optional.empty();
    }
  }

  /** Returns the value if it is one of the allowed values. */
  Optional<String> oneOf(List<String> allowed) {
    Optional<String> found = value.asText().filter(allowed::contains);
    if (found.isEmpty()) {
      error(
          "is not an allowed value" + SpellingSuggestions.hint(value.asText().orElse(""), allowed),
          "use one of " + String.join(", ", allowed));
    }
    return found;
  }

  /** Returns the value if it is an integer within the inclusive range. */
  Optional<Integer> number(int least, int most) {
    Optional<Integer> number = value.asInteger().filter(there -> there >= least && there <= most);
    if (number.isEmpty()) {
      error("is not a valid value", "use an integer from " + least + " to " + most);
    }
    return number;
  }

  /** Parses a percentage such as {@code 50%}. */
  Optional<Integer> percentage() {
    String text = value.asText().orElse("");
    if (!text.matches("(100|\\d{1,2})%")) {
      error("is not a percentage", "use a value such as 50%");
      return Optional.empty();
    }
    return Optional.of(Integer.parseInt(text.replace("%", "")));
  }

  /** Parses a duration such as {@code 1h30m}. */
  Optional<Duration> duration() {
    String text = value.asText().orElse("");
    Matcher matcher = DURATION.matcher(text);
    if (text.isEmpty() || !matcher.matches()) {
      error("is not a duration", DURATION_HINT);
      return Optional.empty();
    }
    return Optional.of(
        Duration.ofHours(group(matcher, 1))
            .plusMinutes(group(matcher, 2))
            .plusSeconds(group(matcher, 3))
            .plusMillis(group(matcher, 4)));
  }

  private static long group(Matcher matcher, int number) {
    String digits = matcher.group(number);
    return digits == null ? 0 : Long.parseLong(digits);
  }
}
