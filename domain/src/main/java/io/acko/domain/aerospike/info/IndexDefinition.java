package io.acko.domain.aerospike.info;

import io.acko.domain.aerospike.parameter.ServerVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The definition of one secondary index, from the server's response to {@code
 * sindex-list:b64=true}.
 */
public final class IndexDefinition {
  /** Older servers take the bin and its type only together, as {@code indexdata}. */
  private static final ServerVersion SEPARATE_TYPE_SINCE = new ServerVersion(8, 1, 0);

  /**
   * Matches the colon between two fields. The colon must be followed by {@code name=}, because the
   * name of a bin can contain a colon too.
   */
  private static final Pattern SEPARATOR = Pattern.compile(":(?=[a-z_-]+=)");

  /** The fields that have a value, in the server's order. */
  private final Map<String, String> fields;

  private final String entry;

  private IndexDefinition(String entry, Map<String, String> fields) {
    this.entry = entry;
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
        indexes.add(new IndexDefinition(entry, fields));
      }
    }
    return indexes;
  }

  /** Returns the index as the server has listed it. */
  public String entry() {
    return entry;
  }

  /**
   * Returns whether the index can be created with one unambiguous command. The command is ambiguous
   * if a field occurs twice. This happens if a name contains text such as {@code :ns=other}.
   */
  public boolean isValid() {
    List<String> names =
        SEPARATOR.splitAsStream(entry).map(field -> field.split("=", 2)[0]).toList();
    return Set.copyOf(names).size() == names.size()
        && !names.contains("namespace")
        && createCommand(SEPARATE_TYPE_SINCE).isValid();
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

  /**
   * Returns the command that creates the index on a server of this version. The server rejects the
   * command if it does not support this kind of index.
   */
  public InfoText createCommand(ServerVersion server) {
    Map<String, String> parameters = new LinkedHashMap<>(fields);
    parameters.remove("ns");
    parameters.remove("state");
    if (server.compareTo(SEPARATE_TYPE_SINCE) < 0 && parameters.containsKey("bin")) {
      parameters.put("indexdata", parameters.remove("bin") + "," + parameters.remove("type"));
    }
    InfoText command = InfoText.of("sindex-create:namespace=%s", namespace());
    for (Map.Entry<String, String> parameter : parameters.entrySet()) {
      command = command.with(parameter.getKey(), parameter.getValue());
    }
    return command;
  }
}
