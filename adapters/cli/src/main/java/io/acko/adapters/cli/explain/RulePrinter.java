package io.acko.adapters.cli.explain;

import io.acko.adapters.ui.text.SpellingSuggestions;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.admission.rules.RuleCatalog;
import io.acko.domain.admission.rules.ValidationRule;
import java.util.List;

/** Prints the description of a validation rule. */
final class RulePrinter {
  private RulePrinter() {}

  /** Prints every rule with this ID. Returns false if there is none. */
  static boolean print(String id, TextWriter writer) {
    List<ValidationRule> found =
        RuleCatalog.ALL.stream().filter(rule -> rule.id().equals(id)).toList();
    for (int i = 0; i < found.size(); i++) {
      if (i > 0) {
        writer.blank();
      }
      print(found.get(i), writer);
    }
    return !found.isEmpty();
  }

  static List<String> similar(String id) {
    return SpellingSuggestions.closest(
            id, RuleCatalog.ALL.stream().map(ValidationRule::id).toList())
        .stream()
        .toList();
  }

  private static void print(ValidationRule rule, TextWriter writer) {
    writer.title(rule.id(), "a validation rule");
    writer.entry("field", rule.path());
    writer.entry("message", readable(rule.text().message()));
    writer.entry("fix", readable(rule.text().fix()));
    writer.entry(
        "severity",
        switch (rule.severity()) {
          case ERROR ->
              "error: the webhook rejects the change; without the webhook, reconciliation stops";
          case ERROR_UNLESS_RUNNING ->
              "error, but a warning for a running cluster that already has it";
          case WARNING -> "warning: the change is accepted";
        });
  }

  /** Replaces the placeholders of a message with an ellipsis. */
  private static String readable(String sentence) {
    return sentence.replaceAll("(\\{})+", "…");
  }
}
