package io.acko.domain.admission.rules;

import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Where a check found something.
 *
 * @param value the offending value as a person would write it; empty if something is missing
 * @param words what goes into the rule's sentences, in their order
 */
public record RuleMatch(String path, String value, List<String> words) {
  public RuleMatch {
    words = List.copyOf(words);
  }

  /** A wrong value; it is the first word. */
  public static RuleMatch of(String path, JsonValue value, Object... more) {
    String text = value.asText().orElseGet(() -> JsonPrinter.print(value));
    List<String> words = new ArrayList<>(List.of(text));
    words.addAll(texts(more));
    return new RuleMatch(path, text, words);
  }

  /** Nothing where something must be. */
  public static RuleMatch missing(String path, Object... words) {
    return new RuleMatch(path, "", texts(words));
  }

  private static List<String> texts(Object... words) {
    return Arrays.stream(words).map(String::valueOf).toList();
  }
}
