package io.acko.domain.aerospike.info;

import java.util.List;

/** Info commands for the version, id, cluster name and namespaces of a server. */
public final class IdentityInfoCommands {
  public static final InfoCommand<String> BUILD =
      new InfoCommand<>("build", InfoValueParser::version);

  /** The node id, in uppercase hex without leading zeros. */
  public static final InfoCommand<String> NODE = new InfoCommand<>("node", InfoValueParser::hex);

  public static final InfoCommand<String> CLUSTER_NAME =
      new InfoCommand<>("cluster-name", InfoValueParser::nonBlank);

  /** The namespace names, in configuration order. */
  public static final InfoCommand<List<String>> NAMESPACES =
      new InfoCommand<>(
          "namespaces",
          text ->
              InfoValueParser.nonBlank(text).flatMap(names -> InfoValueParser.list(names, ';')));

  private IdentityInfoCommands() {}
}
