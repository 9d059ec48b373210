package io.acko.adapters.cli.explain;

import io.acko.adapters.ui.text.SpellingSuggestions;
import io.acko.adapters.ui.text.TextWriter;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** Prints the description of an annotation, a label or a finalizer of the operator. */
final class AnnotationPrinter {
  private static final String PREFIX = "acko.io/";

  /** The entries that stand for every name with their prefix. */
  private static final Map<String, String> PATTERNS =
      Map.of("preflight." + PREFIX, "FILE", "superseded." + PREFIX, "HASH");

  private AnnotationPrinter() {}

  /** Prints the description. The prefix may be omitted. Returns false if the name is unknown. */
  static boolean print(String name, TextWriter writer) {
    String prefix = name.substring(0, name.indexOf('/') + 1);
    String key = PATTERNS.containsKey(prefix) ? prefix + PATTERNS.get(prefix) : qualified(name);
    String[] entry = entries().getProperty(key, "").split(" \\| ", 2);
    if (entry.length < 2) {
      return false;
    }
    writer.title(key, entry[0]);
    writer.entry("meaning", entry[1]);
    return true;
  }

  static List<String> similar(String name) {
    List<String> names =
        entries().stringPropertyNames().stream()
            .filter(key -> key.startsWith(PREFIX))
            .map(key -> key.substring(PREFIX.length()))
            .sorted()
            .toList();
    return SpellingSuggestions.closest(name.replace(PREFIX, ""), names).stream()
        .map(AnnotationPrinter::qualified)
        .toList();
  }

  private static String qualified(String name) {
    return name.contains("/") ? name : PREFIX + name;
  }

  private static Properties entries() {
    return StatusGlossary.load("annotations.properties");
  }
}
