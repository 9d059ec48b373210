package io.acko.adapters.crd.yaml;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Limits how deep and how large the documents of one file become when their aliases are expanded.
 *
 * <p>The library limits only the number of aliases. If each anchor refers several times to the
 * previous one, a dozen lines stay within that limit and still expand to millions of values.
 */
final class ExpansionLimits {
  static final String TOO_DEEP = "is nested too deeply or contains a recursive alias";

  /** The maximum nesting depth. No valid resource reaches it, but a recursive alias exceeds it. */
  private static final int MAX_DEPTH = 64;

  /** How many keys and values the aliases may repeat. A valid spec has at most 10,000 values. */
  private static final int MAX_REPEATED = 100_000;

  /** A long string counts as one more value for each time that it has this many characters. */
  private static final int CHARACTERS_PER_VALUE = 100;

  private final String file;
  private final Set<Node> anchors = Collections.newSetFromMap(new IdentityHashMap<>());
  private int repeated;

  ExpansionLimits(String file) {
    this.file = file;
  }

  /** Checks the next document of the file. Call this before any other code walks the document. */
  void check(Node document) throws InvalidYamlException {
    visit(document, 1, /* isInAlias= */ false);
  }

  private void visit(Node node, int depth, boolean isInAlias) throws InvalidYamlException {
    if (depth > MAX_DEPTH) {
      throw new InvalidYamlException(file + ": " + TOO_DEEP);
    }
    // The library represents an alias by the node of its anchor.
    boolean isRepeated = isInAlias || (node.getAnchor().isPresent() && !anchors.add(node));
    if (isRepeated) {
      count(node);
    }
    if (node instanceof MappingNode map) {
      for (NodeTuple entry : map.getValue()) {
        visit(entry.getKeyNode(), depth + 1, isRepeated);
        visit(entry.getValueNode(), depth + 1, isRepeated);
      }
    } else if (node instanceof SequenceNode list) {
      for (Node item : list.getValue()) {
        visit(item, depth + 1, isRepeated);
      }
    }
  }

  private void count(Node node) throws InvalidYamlException {
    int length = node instanceof ScalarNode scalar ? scalar.getValue().length() : 0;
    repeated += 1 + length / CHARACTERS_PER_VALUE;
    if (repeated > MAX_REPEATED) {
      throw new InvalidYamlException(
          file
              + ": the YAML aliases (*name) expand to more than "
              + MAX_REPEATED
              + " values; use fewer aliases, especially inside other anchors");
    }
  }
}
