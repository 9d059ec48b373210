package io.acko.domain.pod.start;

import io.acko.domain.pod.ConfLines;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * Replaces settings in the text of {@code aerospike.conf}. A section is named by its path, such as
 * {@code namespace/test/storage-engine}. A log sink is named by its position: {@code logging/0}.
 */
public record ConfEdits(List<Edit> edits) {
  public static final ConfEdits NONE = new ConfEdits(List.of());

  /** The only section with dynamic settings that the file may lack. */
  private static final String GEO = "geo2dsphere-within";

  /** Replaces all lines of a setting with one line for each value. */
  public record Edit(String section, String name, List<String> values) {
    public Edit {
      values = List.copyOf(values);
    }
  }

  public ConfEdits {
    edits = List.copyOf(edits);
  }

  /** Adds an edit. Without values, it removes the setting. */
  ConfEdits with(String section, String name, List<String> values) {
    return new ConfEdits(
        Stream.concat(edits.stream(), Stream.of(new Edit(section, name, values))).toList());
  }

  /** Sets a setting, unless an edit replaces it already. */
  ConfEdits withDefault(String section, String name, String value) {
    return replaces(section, name) ? this : with(section, name, List.of(value));
  }

  private boolean replaces(String section, String name) {
    return in(section).anyMatch(edit -> edit.name().equals(name));
  }

  private Stream<Edit> in(String section) {
    return edits.stream().filter(edit -> edit.section().equals(section));
  }

  /** Returns the text with the new lines at the beginning of their sections. */
  public String applyTo(String text) {
    StringBuilder out = new StringBuilder();
    Deque<String> open = new ArrayDeque<>();
    List<String> seen = new ArrayList<>();
    for (String line : text.lines().toList()) {
      List<String> words = ConfLines.words(line);
      String section = open.isEmpty() ? "" : open.getLast();
      String first = words.isEmpty() ? "" : words.getFirst();
      if (words.size() > 1 && words.getLast().equals("{")) {
        String inner = sectionOpenedBy(words, section, seen);
        out.append(line).append('\n');
        out.append(seen.contains(inner) ? "" : linesOf(inner, leadingTabs(line) + "\t"));
        open.addLast(inner);
        seen.add(inner);
      } else if (first.equals("}") && !open.isEmpty()) {
        out.append(missingGeoSection(open.removeLast(), seen)).append(line).append('\n');
      } else if (!replaces(section, first)) {
        out.append(line).append('\n');
      }
    }
    return out.toString();
  }

  private static String sectionOpenedBy(List<String> words, String outer, List<String> seen) {
    String name = words.getFirst();
    return switch (outer) {
      case "" -> name.equals("namespace") ? "namespace/" + words.get(1) : name;
      case "logging" ->
          "logging/" + seen.stream().filter(one -> one.startsWith("logging/")).count();
      default -> outer + "/" + name;
    };
  }

  private String missingGeoSection(String outer, List<String> seen) {
    String section = outer + "/" + GEO;
    String lines = seen.contains(section) ? "" : linesOf(section, "\t\t");
    return lines.isEmpty() ? "" : "\t" + GEO + " {\n" + lines + "\t}\n";
  }

  private static String leadingTabs(String line) {
    return "\t".repeat((int) line.chars().takeWhile(character -> character == '\t').count());
  }

  private String linesOf(String section, String indentation) {
    StringBuilder lines = new StringBuilder();
    for (Edit edit : in(section).toList()) {
      for (String value : edit.values()) {
        lines.append(indentation).append(edit.name()).append(' ').append(value).append('\n');
      }
    }
    return lines.toString();
  }
}
