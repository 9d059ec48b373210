package io.acko.adapters.cli.explain;

import io.acko.adapters.ui.text.TextWriter;
import java.util.Properties;

/** Prints the description of a concept of the operator, or of a pod state that kubectl shows. */
final class TopicPrinter {
  private TopicPrinter() {}

  /**
   * Prints the description. Case, spaces and hyphens are ignored. Returns false if the name is
   * unknown.
   */
  static boolean print(String name, TextWriter writer) {
    // Each entry has the form: name,other name = what it is | what it means | what to do
    Properties entries = StatusGlossary.load("topics.properties");
    for (String names : entries.stringPropertyNames()) {
      for (String known : names.split(",", -1)) {
        if (letters(known).equalsIgnoreCase(letters(name))) {
          String[] entry = entries.getProperty(names).split(" \\| ", 3);
          writer.title(known, entry[0]);
          writer.entry("meaning", entry[1]);
          writer.entry("fix", entry[2]);
          return true;
        }
      }
    }
    return false;
  }

  private static String letters(String name) {
    return name.replaceAll("[ -]", "");
  }
}
