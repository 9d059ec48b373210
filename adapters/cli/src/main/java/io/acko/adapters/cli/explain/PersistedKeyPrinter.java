package io.acko.adapters.cli.explain;

import io.acko.adapters.ui.text.SpellingSuggestions;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.api.PersistedKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Prints the description of a label, an annotation or another {@link PersistedKey}. */
final class PersistedKeyPrinter {
  private static final String PREFIX = "acko.io/";

  private PersistedKeyPrinter() {}

  /** Prints the description. The prefix may be omitted. Returns false if the name is unknown. */
  static boolean print(String name, TextWriter writer) {
    Optional<PersistedKey> found = find(PREFIX + name).or(() -> find(name));
    if (found.isEmpty()) {
      return false;
    }
    PersistedKey key = found.get();
    writer.title(key.displayName(), summary(key));
    writer.entry("meaning", key.purpose());
    return true;
  }

  static List<String> similar(String name) {
    List<String> names =
        Stream.of(PersistedKey.values())
            .map(PersistedKey::key)
            .filter(key -> key.startsWith(PREFIX))
            .map(key -> key.substring(PREFIX.length()))
            .sorted()
            .toList();
    return SpellingSuggestions.closest(name.replace(PREFIX, ""), names).stream()
        .map(closest -> PREFIX + closest)
        .toList();
  }

  private static Optional<PersistedKey> find(String name) {
    return Stream.of(PersistedKey.values()).filter(key -> key.matches(name)).findFirst();
  }

  private static String summary(PersistedKey key) {
    String writer = key.writer().text();
    String setsOn =
        writer
            + (key.writer() == PersistedKey.Writer.USER ? " set on " : " sets on ")
            + key.location();
    String writesIn = writer + " writes in " + key.location();
    return switch (key.kind()) {
      case ANNOTATION -> "an annotation that " + setsOn;
      case LABEL -> "a label that " + setsOn;
      case FINALIZER -> "a finalizer that " + setsOn;
      case POD_CONDITION -> "a condition that " + setsOn;
      case CONFIG_MAP_KEY -> "a key that " + writesIn;
      case POD_FILE, STORE_FILE -> "a file that " + writesIn;
    };
  }
}
