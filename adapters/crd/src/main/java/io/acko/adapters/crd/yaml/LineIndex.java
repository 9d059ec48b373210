package io.acko.adapters.crd.yaml;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * The line, counted from 1, on which each field of an object starts.
 *
 * @param byPath keyed by paths such as {@code spec.rackConfig.racks[1].id}; the empty path is the
 *     object itself
 */
public record LineIndex(Map<String, Integer> byPath) {

  public LineIndex {
    byPath = Map.copyOf(byPath);
  }

  /** Returns the line of a field or, if it is missing, of its nearest ancestor. */
  public int of(String path) {
    String current = path;
    while (!byPath.containsKey(current) && !current.isEmpty()) {
      int end = Math.max(current.lastIndexOf('.'), current.lastIndexOf('['));
      current = end < 0 ? "" : current.substring(0, end);
    }
    return byPath.getOrDefault(current, 1);
  }

  static LineIndex of(Node document) {
    Map<String, Integer> lines = new TreeMap<>();
    lines.put("", line(document));
    below("", document, lines);
    return new LineIndex(lines);
  }

  /** Returns the index of a nested object, with paths relative to it. */
  LineIndex below(String path) {
    Map<String, Integer> inside = new HashMap<>();
    byPath.forEach(
        (current, line) -> {
          if (current.equals(path)) {
            inside.put("", line);
          } else if (current.startsWith(path + ".")) {
            inside.put(current.substring(path.length() + 1), line);
          }
        });
    return new LineIndex(inside);
  }

  private static void below(String path, Node node, Map<String, Integer> lines) {
    if (node instanceof MappingNode map) {
      for (NodeTuple entry : map.getValue()) {
        if (entry.getKeyNode() instanceof ScalarNode name) {
          String here = path.isEmpty() ? name.getValue() : path + "." + name.getValue();
          lines.putIfAbsent(here, line(name));
          below(here, entry.getValueNode(), lines);
        }
      }
    } else if (node instanceof SequenceNode list) {
      for (int i = 0; i < list.getValue().size(); i++) {
        String here = path + "[" + i + "]";
        Node item = list.getValue().get(i);
        lines.putIfAbsent(here, line(item));
        below(here, item, lines);
      }
    }
  }

  private static int line(Node node) {
    return node.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
  }
}
