package io.acko.adapters.simulation.aerospike.conf;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Replaces settings in the text of {@code aerospike.conf}, like the server's start script. A
 * section is named by its path, such as {@code namespace/test/storage-engine} or {@code logging/0}.
 */
final class ConfEdits {
  private static final String GEO = "geo2dsphere-within";

  private record Edit(String section, String name, List<String> values) {}

  private final List<Edit> edits = new ArrayList<>();

  /** Replaces all lines of a setting with one line for each value. */
  void replace(String section, String name, List<String> values) {
    edits.add(new Edit(section, name, values));
  }

  /** Sets a setting, unless it has been replaced already. */
  void setIfUnchanged(String section, String name, String value) {
    if (in(section).noneMatch(edit -> edit.name().equals(name))) {
      replace(section, name, List.of(value));
    }
  }

  private Stream<Edit> in(String section) {
    return edits.stream().filter(edit -> edit.section().equals(section));
  }

  String applyTo(String text) {
    StringBuilder out = new StringBuilder();
    Deque<String> open = new ArrayDeque<>();
    Set<String> seen = new TreeSet<>();
    int sinks = 0;
    for (String line : text.lines().toList()) {
      String[] words = line.strip().split(" ", -1);
      String section = open.isEmpty() ? "" : open.getLast();
      if (line.endsWith(" {")) {
        String inner =
            switch (section) {
              case "" -> words[0].equals("namespace") ? "namespace/" + words[1] : words[0];
              case "logging" -> "logging/" + sinks++;
              default -> section + "/" + words[0];
            };
        open.addLast(inner);
        seen.add(inner);
        out.append(line).append('\n').append(linesOf(inner, open.size()));
      } else if (words[0].equals("}") && !open.isEmpty()) {
        String geo = open.removeLast() + "/" + GEO;
        if (in(geo).findAny().isPresent() && !seen.contains(geo)) {
          out.append("\t" + GEO + " {\n").append(linesOf(geo, 2)).append("\t}\n");
        }
        out.append(line).append('\n');
      } else if (in(section).noneMatch(edit -> edit.name().equals(words[0]))) {
        out.append(line).append('\n');
      }
    }
    return out.toString();
  }

  private String linesOf(String section, int depth) {
    StringBuilder lines = new StringBuilder();
    for (Edit edit : in(section).toList()) {
      for (String value : edit.values()) {
        lines.repeat('\t', depth).append(edit.name()).append(' ').append(value).append('\n');
      }
    }
    return lines.toString();
  }
}
