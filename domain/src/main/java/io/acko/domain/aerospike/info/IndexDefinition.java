package io.acko.domain.aerospike.info;

import io.acko.domain.aerospike.parameter.ServerVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** One index in the answer to {@code sindex-list:b64=true}. */
public final class IndexDefinition {
  /** Older servers take the bin and its type only together, as {@code indexdata}. */
  private static final ServerVersion SEPARATE_TYPE_SINCE = new ServerVersion(8, 1, 0);

  /** The name of a bin can contain a colon. */
  private static final Pattern SEPARATOR = Pattern.compile(":(?=[a-z_-]+=)");

  /** The fields that have a value, in the server's order. */
  private final Map<String, String> fields;

  private IndexDefinition(Map<String, String> fields) {
    this.fields = Collections.unmodifiableMap(fields);
  }

  /** Parses the answer of any server version. */
  public static List<IndexDefinition> parseAll(String answer) {
    List<IndexDefinition> indexes = new ArrayList<>();
    for (String entry : answer.strip().split(";", -1)) {
      Map<String, String> fields = new LinkedHashMap<>();
      for (String field : SEPARATOR.split(entry, -1)) {
        String[] pair = field.split("=", 2);
        if (pair.length == 2 && !pair[1].equalsIgnoreCase("null")) {
          fields.put(pair[0], pair[1]);
        }
      }
      if (fields.containsKey("indexname")) {
        indexes.add(new IndexDefinition(fields));
      }
    }
    return indexes;
  }

  public String namespace() {
    return fields.getOrDefault("ns", "");
  }

  public String name() {
    return fields.getOrDefault("indexname", "");
  }

  /** Returns the set; empty if the index covers the whole namespace. */
  public Optional<String> set() {
    return Optional.ofNullable(fields.get("set"));
  }

  /** Returns the command that creates the index on a server, which rejects a kind that it lacks. */
  public String createCommand(ServerVersion server) {
    Map<String, String> parameters = new LinkedHashMap<>(fields);
    parameters.remove("ns");
    parameters.remove("state");
    if (server.compareTo(SEPARATE_TYPE_SINCE) < 0 && parameters.containsKey("bin")) {
      parameters.put("indexdata", parameters.remove("bin") + "," + parameters.remove("type"));
    }
    StringBuilder command = new StringBuilder("sindex-create:namespace=" + namespace());
    parameters.forEach((key, value) -> command.append(';').append(key).append('=').append(value));
    return command.toString();
  }
}
