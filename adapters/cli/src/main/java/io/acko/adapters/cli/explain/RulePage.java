package io.acko.adapters.cli.explain;

import io.acko.adapters.ui.text.Nearest;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.admission.rules.RuleCatalog;
import io.acko.domain.admission.rules.ValidationRule;
import java.util.List;

/** What is known of a rule of admission, by the id that a finding bears. */
final class RulePage {
  private static final int COLUMN = 9;

  private RulePage() {}

  /** Prints the rule of that id, and says whether there is one; an id may be of several rules. */
  static boolean print(String id, TextWriter paper) {
    List<ValidationRule> found =
        RuleCatalog.ALL.stream().filter(rule -> rule.id().equals(id)).toList();
    for (int i = 0; i < found.size(); i++) {
      if (i > 0) {
        paper.blank();
      }
      print(found.get(i), paper);
    }
    return !found.isEmpty();
  }

  static List<String> similar(String id) {
    return Nearest.to(id, RuleCatalog.ALL.stream().map(ValidationRule::id).toList()).stream()
        .toList();
  }

  private static void print(ValidationRule rule, TextWriter paper) {
    paper.line(rule.id());
    paper.line("  a rule of admission");
    paper.blank();
    paper.entry("  ", "judges", COLUMN, rule.path());
    paper.entry("  ", "says", COLUMN, readable(rule.text().message()));
    paper.entry("  ", "fix", COLUMN, readable(rule.text().fix()));
    paper.entry(
        "  ",
        "follows",
        COLUMN,
        switch (rule.severity()) {
          case REFUSE -> "the change is refused; past the webhook, a permanent failure";
          case REFUSE_NEW -> "the same for a new cluster; one that runs is told";
          case WARN -> "the change is taken, and its author told";
        });
  }

  /** A sentence without the marks of what a finding puts in. */
  private static String readable(String sentence) {
    return sentence.replaceAll("(\\{})+", "…");
  }
}
