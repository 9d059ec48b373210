package io.acko.domain.admission.rules;

import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A field that violates a rule.
 *
 * @param value the offending value as text; empty if the field is missing, or if the rule does not
 *     report the value
 * @param arguments the arguments of the rule's message and fix, in order
 */
public record RuleMatch(String path, String value, List<String> arguments) {
  public RuleMatch {
    arguments = List.copyOf(arguments);
  }

  /** Reports an invalid value, which becomes the first message argument. */
  public static RuleMatch of(String path, JsonValue value, Object... more) {
    String text = JsonPrinter.display(value);
    List<String> words = new ArrayList<>(List.of(text));
    words.addAll(texts(more));
    return new RuleMatch(path, text, words);
  }

  /**
   * Reports a field without a value. Either the field is missing, or the finding should not contain
   * its value. The {@code words} are the only message arguments.
   */
  public static RuleMatch missing(String path, Object... words) {
    return new RuleMatch(path, "", texts(words));
  }

  private static List<String> texts(Object... words) {
    return Arrays.stream(words).map(String::valueOf).toList();
  }
}
