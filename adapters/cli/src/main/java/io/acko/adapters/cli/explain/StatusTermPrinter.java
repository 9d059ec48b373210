package io.acko.adapters.cli.explain;

import io.acko.adapters.ui.text.SpellingSuggestions;
import io.acko.adapters.ui.text.TextWriter;
import java.util.List;

/** Prints the description of a condition type, phase or reason. */
final class StatusTermPrinter {
  private static final int COLUMN = 9;

  private StatusTermPrinter() {}

  /** Prints the description. Returns false if the term is unknown. */
  static boolean print(String word, TextWriter writer) {
    StatusGlossary words = new StatusGlossary();
    String kind = words.kinds().getOrDefault(word, "");
    if (kind.isEmpty()) {
      return false;
    }
    writer.line(word);
    writer.line("  " + kind);
    writer.blank();
    writer.entry("  ", "meaning", COLUMN, words.meaning(word));
    writer.entry("  ", "fix", COLUMN, words.fix(word));
    return true;
  }

  static List<String> similar(String word) {
    return SpellingSuggestions.closest(word, List.copyOf(new StatusGlossary().kinds().keySet()))
        .stream()
        .toList();
  }
}
