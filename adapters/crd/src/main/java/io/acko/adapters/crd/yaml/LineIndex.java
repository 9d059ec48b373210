package io.acko.adapters.crd.yaml;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * The line, counted from 1, on which a value and each field below it start.
 *
 * @param children keyed by the name of a field, or by an index such as {@code [1]}
 */
public record LineIndex(int line, Map<String, LineIndex> children) {
  /** The index of an object that was not read from a file. */
  public static final LineIndex NONE = new LineIndex(1, Map.of());

  public LineIndex {
    // Map.copyOf would be slow for many similar keys, because it probes linearly.
    children = children.isEmpty() ? Map.of() : Collections.unmodifiableMap(new HashMap<>(children));
  }

  /**
   * Returns the line of a field or, if it is missing, of its nearest ancestor.
   *
   * @param path such as {@code spec.rackConfig.racks[1].id}; the empty path is the value itself
   */
  public int of(String path) {
    return below(path).line;
  }

  /** Returns the index of a field or, if it is missing, of its nearest ancestor. */
  LineIndex below(String path) {
    // A name can contain dots, so the longest name that matches is the child.
    for (int end = path.length(); end > 0; end = lastSeparator(path, end - 1)) {
      LineIndex child = children.get(path.substring(0, end));
      if (child != null) {
        return child.below(path.substring(path.startsWith(".", end) ? end + 1 : end));
      }
    }
    return this;
  }

  private static int lastSeparator(String path, int from) {
    return Math.max(path.lastIndexOf('.', from), path.lastIndexOf('[', from));
  }

  /** Returns the key of a list's item in {@link #children}. */
  static String item(int index) {
    return "[" + index + "]";
  }

  static LineIndex of(Node document) {
    return of(document, document);
  }

  private static LineIndex of(Node start, Node value) {
    Map<String, LineIndex> children = new HashMap<>();
    if (value instanceof MappingNode map) {
      for (NodeTuple entry : map.getValue()) {
        if (entry.getKeyNode() instanceof ScalarNode name) {
          children.put(name.getValue(), of(name, entry.getValueNode()));
        }
      }
    } else if (value instanceof SequenceNode list) {
      list.getValue().forEach(node -> children.put(item(children.size()), of(node)));
    }
    return new LineIndex(start.getStartMark().map(mark -> mark.getLine() + 1).orElse(1), children);
  }
}
