package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import java.util.List;

/**
 * The input of the rules that check several settings together, and the list to which they add
 * findings.
 *
 * @param root the parsed form of {@code document}
 * @param size the number of pods in the cluster; 0 if unknown
 */
record ConfigRuleContext(
    JsonObject document,
    ParsedConfigSection root,
    int size,
    ParameterTable table,
    List<ValidationFinding> findings) {

  List<ParsedConfigSection> namespaces() {
    return root.stanzas("namespace");
  }

  /** Returns every section {@code inner} of the top-level section {@code outer}. */
  List<ParsedConfigSection> sections(String outer, String inner) {
    return root.stanzas(outer).stream().flatMap(stanza -> stanza.stanzas(inner).stream()).toList();
  }

  void report(ConfigRule rule, String path, Object... words) {
    findings.add(rule.finding(path, words));
  }
}
