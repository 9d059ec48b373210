package io.acko.adapters.simulation.scenario.script.file;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.ui.text.Nearest;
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
record Part(ParsedResource file, String path, JsonValue value, List<String> mistakes) {
  /** The digit limits prevent overflow. */
  private static final Pattern DURATION =
      Pattern.compile("(?:(\\d{1,4})h)?(?:(\\d{1,6})m(?!s))?(?:(\\d{1,6})s)?(?:(\\d{1,6})ms)?");

  private static final String DURATION_HINT = "use a value such as 30s, 10m or 1h30m";

  static Part of(ParsedResource file, List<String> mistakes) {
    return new Part(file, "", file.object(), mistakes);
  }

  /** Returns a child field. */
  Optional<Part> part(String name) {
    String below = path.isEmpty() ? name : path + "." + name;
    return value.asMap().get(name).map(there -> new Part(file, below, there, mistakes));
  }

  /** Returns the list items, or records an error if this is not a list. */
  List<Part> items() {
    if (!(value instanceof JsonArray list)) {
      wrong("is not a list", "start each item with a dash");
      return List.of();
    }
    List<Part> items = new ArrayList<>();
    for (int i = 0; i < list.items().size(); i++) {
      items.add(new Part(file, path + "[" + i + "]", list.items().get(i), mistakes));
    }
    return items;
  }

  /** Records an error and its remedy. */
  void wrong(String why, String fix) {
    String named = path.isEmpty() ? "" : path + ": ";
    String said = value.asText().map(text -> "'" + text + "' ").orElse("");
    mistakes.add(file.place(path) + ": " + named + said + why + "; " + fix);
  }

  /** Returns the location as {@code file:line}. */
  String place() {
    return file.place(path);
  }

  /** Returns whether this is an object, and records an error if not. */
  boolean isObject(String fix) {
    if (value instanceof JsonObject) {
      return true;
    }
    wrong("is not an object", fix);
    return false;
  }

  /** Records an error for each unknown field. */
  void knowsOnly(List<String> names) {
    for (String name : value.asMap().entries().keySet()) {
      if (!names.contains(name)) {
        part(name)
            .ifPresent(
                part ->
                    part.wrong(
                        "is an unknown field" + Nearest.hint(name, names),
                        "known fields: " + String.join(", ", names)));
      }
    }
  }

  Optional<String> text(String fix) {
    Optional<String> text = value.asText().filter(there -> !there.isBlank());
    if (text.isEmpty()) {
      wrong("is not a string", fix);
    }
    return text;
  }

  /** Reads the cluster from the file that this value names. */
  Optional<ParsedResource> cluster(Clusters clusters, String fix) {
    Optional<String> name = text(fix);
    try {
      return name.isPresent() ? Optional.of(clusters.read(name.get())) : Optional.empty();
    } catch (UnusableScriptException unusable) {
      wrong("cannot be loaded", String.valueOf(unusable.getMessage()));
      return Optional.empty();
    }
  }

  /** Returns the value if it is one of the allowed values. */
  Optional<String> word(List<String> allowed) {
    Optional<String> found = value.asText().filter(allowed::contains);
    if (found.isEmpty()) {
      wrong(
          "is not an allowed value" + Nearest.hint(value.asText().orElse(""), allowed),
          "use one of " + String.join(", ", allowed));
    }
    return found;
  }

  /** Returns the value if it is an integer within the inclusive range. */
  Optional<Integer> number(int least, int most) {
    Optional<Integer> number = value.asInteger().filter(there -> there >= least && there <= most);
    if (number.isEmpty()) {
      wrong("is not a valid value", "use an integer from " + least + " to " + most);
    }
    return number;
  }

  /** Parses a duration such as {@code 1h30m}. */
  Optional<Duration> length() {
    String text = value.asText().orElse("");
    Matcher matcher = DURATION.matcher(text);
    if (text.isEmpty() || !matcher.matches()) {
      wrong("is not a duration", DURATION_HINT);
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
