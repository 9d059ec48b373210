package io.acko.adapters.cli.explain;

import io.acko.adapters.ui.text.Nearest;
import io.acko.adapters.ui.text.TextWriter;
import java.util.List;

/** Prints the description of a condition type, phase or reason. */
final class StatusPage {
  private static final int COLUMN = 9;

  private StatusPage() {}

  /** Prints the description. Returns false if the term is unknown. */
  static boolean print(String word, TextWriter writer) {
    StatusWords words = new StatusWords();
    String kind = words.kinds().getOrDefault(word, "");
    if (kind.isEmpty()) {
      return false;
    }
    writer.line(word);
    writer.line("  " + kind);
    writer.blank();
    writer.entry("  ", "meaning", COLUMN, words.says(word));
    writer.entry("  ", "fix", COLUMN, words.fix(word));
    return true;
  }

  static List<String> similar(String word) {
    return Nearest.to(word, List.copyOf(new StatusWords().kinds().keySet())).stream().toList();
  }
}
