package io.acko.adapters.simulation.aerospike.conf;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Replaces settings in the text of {@code aerospike.conf}, like the server's start script. A
 * section is named by its path, such as {@code namespace/test/storage-engine} or {@code logging/0}.
 */
final class ConfEdits {
  private static final String GEO = "geo2dsphere-within";

  /** The new values, by section and then by the name of the setting. */
  private final Map<String, Map<String, List<String>>> bySection = new TreeMap<>();

  /** Replaces all lines of a setting with one line for each value. */
  void replace(String section, String name, List<String> values) {
    bySection.computeIfAbsent(section, _ -> new LinkedHashMap<>()).put(name, values);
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
        if (bySection.containsKey(geo) && !seen.contains(geo)) {
          out.append("\t" + GEO + " {\n").append(linesOf(geo, 2)).append("\t}\n");
        }
        out.append(line).append('\n');
      } else if (!bySection.getOrDefault(section, Map.of()).containsKey(words[0])) {
        out.append(line).append('\n');
      }
    }
    return out.toString();
  }

  private String linesOf(String section, int depth) {
    StringBuilder lines = new StringBuilder();
    for (var setting : bySection.getOrDefault(section, Map.of()).entrySet()) {
      for (String value : setting.getValue()) {
        lines.repeat('\t', depth).append(setting.getKey()).append(' ').append(value).append('\n');
      }
    }
    return lines.toString();
  }
}
