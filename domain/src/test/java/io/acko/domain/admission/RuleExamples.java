package io.acko.domain.admission;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Loads the rule examples and the other test tables. */
public final class RuleExamples {
  private RuleExamples() {}

  /** Returns all examples in file order. */
  public static List<RuleExample> all() {
    List<RuleExample> examples = new ArrayList<>();
    String rule = "";
    for (String line : lines("examples.txt")) {
      if (line.startsWith("  ")) {
        boolean fine = line.strip().startsWith("fine ");
        examples.add(RuleExample.of(rule, fine, line.strip().substring(4).strip()));
      } else {
        rule = line.strip();
      }
    }
    return examples;
  }

  /** Returns the lines of a table, without comments and blank lines. */
  static List<String> lines(String name) {
    try (InputStream file = RuleExamples.class.getResourceAsStream(name)) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
