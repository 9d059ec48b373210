package io.acko.adapters.crd.yaml;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Replaces merge keys ({@code <<: *anchor}) with the entries that they refer to, as kubectl does.
 *
 * <p>kubectl applies the entries of a map from top to bottom. A merge therefore replaces a key that
 * is written above it, although the YAML specification keeps that key. In a list of merged maps,
 * the first map wins. Both rules were observed with {@code kubectl label --local -o json}.
 */
final class MergeKeys {
  private MergeKeys() {}

  /** Expands the merge keys in place. The node must not contain a recursive alias. */
  static void expand(String file, Node node) throws InvalidYamlException {
    if (node instanceof SequenceNode list) {
      for (Node item : list.getValue()) {
        expand(file, item);
      }
    } else if (node instanceof MappingNode map) {
      map.setValue(entries(file, map));
    }
  }

  private static List<NodeTuple> entries(String file, MappingNode map) throws InvalidYamlException {
    Map<Object, NodeTuple> entries = new LinkedHashMap<>();
    Set<Object> written = new HashSet<>();
    for (NodeTuple entry : map.getValue()) {
      Node key = entry.getKeyNode();
      // YAML reads {{ .Values.size }} as a map whose key is a map.
      if (key instanceof MappingNode) {
        throw invalid(file, key, YamlErrorExplainer.UNRENDERED_TEMPLATE);
      }
      expand(file, entry.getValueNode());
      if (key instanceof ScalarNode scalar && scalar.isPlain() && scalar.getValue().equals("<<")) {
        merged(file, entry).forEach(one -> entries.put(name(one), one));
      } else if (written.add(name(entry))) {
        entries.put(name(entry), entry);
      } else {
        throw invalid(
            file,
            key,
            "invalid YAML: found duplicate key " + name(entry) + "; remove one of the two");
      }
    }
    return new ArrayList<>(entries.values());
  }

  /** Returns the entries that a merge key refers to. A later entry replaces an earlier one. */
  private static List<NodeTuple> merged(String file, NodeTuple merge) throws InvalidYamlException {
    Node value = merge.getValueNode();
    List<Node> sources =
        value instanceof SequenceNode list ? list.getValue().reversed() : List.of(value);
    List<NodeTuple> entries = new ArrayList<>();
    for (Node source : sources) {
      if (!(source instanceof MappingNode map)) {
        throw invalid(
            file,
            merge.getKeyNode(),
            "the merge key << needs a map or a list of maps; refer to an anchor, as in <<: *name");
      }
      entries.addAll(map.getValue());
    }
    return entries;
  }

  private static Object name(NodeTuple entry) {
    return entry.getKeyNode() instanceof ScalarNode key ? key.getValue() : entry.getKeyNode();
  }

  private static InvalidYamlException invalid(String file, Node node, String problem) {
    return new InvalidYamlException(YamlErrorExplainer.message(file, node, problem));
  }
}
