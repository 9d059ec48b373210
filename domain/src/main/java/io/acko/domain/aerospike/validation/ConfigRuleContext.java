package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.failure.Finding;
import io.acko.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** What the rules about several values at once look at, and where they say what they find. */
record ConfigRuleContext(
    JsonObject document,
    ConfigStanza root,
    int size,
    ParameterTable table,
    List<Finding> findings) {

  List<ConfigStanza> namespaces() {
    return root.stanzas("namespace");
  }

  /** The section under two names at the top, as often as it is there. */
  List<ConfigStanza> sections(String outer, String inner) {
    List<ConfigStanza> found = new ArrayList<>();
    root.stanzas(outer).forEach(stanza -> found.addAll(stanza.stanzas(inner)));
    return found;
  }
}
