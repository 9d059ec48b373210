package io.acko.adapters.cli.explain;

import io.acko.adapters.ui.text.SpellingSuggestions;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.LastResort;
import io.acko.domain.status.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The descriptions of condition types, phases and reasons, from {@link Reason}, {@link
 * FailureReason} and properties files.
 */
final class StatusGlossary {
  private final Properties meanings = new Properties();
  private final SortedMap<String, Advice> advice = new TreeMap<>();
  private final SortedMap<String, String> kinds = new TreeMap<>();

  StatusGlossary() {
    read("conditions.properties", "a condition");
    read("reasons.properties", "a condition reason");
    read("phases.properties", "a phase");
    for (Reason reason : Reason.values()) {
      kinds.putIfAbsent(
          reason.text(),
          "a problem of severity %s, in the condition %s"
              .formatted(
                  reason.category().severity().text(), reason.category().condition().text()));
      meanings.putIfAbsent(reason.text() + ".meaning", reason.meaning());
      advice.putIfAbsent(reason.text(), reason.documentation());
    }
    for (FailureReason reason : FailureReason.values()) {
      kinds.putIfAbsent(reason.text(), "a reason why a reconcile failed");
      meanings.putIfAbsent(reason.text() + ".meaning", reason.meaning());
      advice.putIfAbsent(reason.text(), Advice.of(reason.advice()));
    }
  }

  /** Loads a properties file. Each term that has no category yet gets the category {@code kind}. */
  private void read(String name, String kind) {
    meanings.putAll(load(name));
    meanings
        .stringPropertyNames()
        .forEach(key -> kinds.putIfAbsent(key.substring(0, key.indexOf('.')), kind));
  }

  /** Loads a properties file of this package. */
  static Properties load(String name) {
    try (InputStream file =
        Objects.requireNonNull(StatusGlossary.class.getResourceAsStream(name))) {
      Properties properties = new Properties();
      properties.load(new InputStreamReader(file, StandardCharsets.UTF_8));
      return properties;
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns the category of every term. */
  SortedMap<String, String> kinds() {
    return kinds;
  }

  /** Returns the meaning of a term, or an empty string if it has no entry. */
  String meaning(String word) {
    return meanings.getProperty(word + ".meaning", "");
  }

  /** Returns the recommended action for a term. */
  String fix(String word) {
    return advice(word).text();
  }

  /** Returns the destructive ways out for a term. */
  List<LastResort> lastResorts(String word) {
    return advice(word).lastResorts();
  }

  private Advice advice(String word) {
    return Optional.ofNullable(meanings.getProperty(word + ".fix"))
        .map(Advice::of)
        .orElse(advice.getOrDefault(word, Advice.of("")));
  }

  /** Prints the description. Returns false if the term is unknown. */
  boolean print(String word, TextWriter writer) {
    String kind = kinds.getOrDefault(word, "");
    if (kind.isEmpty()) {
      return false;
    }
    writer.title(word, kind);
    writer.entry("meaning", meaning(word));
    writer.entry("fix", fix(word));
    for (LastResort one : lastResorts(word)) {
      writer.entry("way out", one.step());
      writer.entry("cost", one.cost());
    }
    return true;
  }

  List<String> similar(String word) {
    String part = word.replaceAll("[ -]", "").toLowerCase(Locale.ROOT);
    Stream<String> containing =
        kinds.keySet().stream()
            .filter(term -> !part.isEmpty() && term.toLowerCase(Locale.ROOT).contains(part));
    return Stream.concat(SpellingSuggestions.closest(word, kinds.keySet()).stream(), containing)
        .toList();
  }
}
