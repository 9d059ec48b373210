package io.acko.domain.aerospike.info;

import java.util.List;

/** Info commands for the version, id, cluster name and namespaces of a server. */
public final class IdentityInfoCommands {
  public static final InfoCommand<String> BUILD =
      new InfoCommand<>("build", InfoValueParser::version);

  /** Deprecated since 8.1.1, but still supported by 8.1.2. */
  public static final InfoCommand<String> EDITION =
      new InfoCommand<>("edition", InfoValueParser::nonBlank);

  /** Available since 8.1.1. */
  public static final InfoCommand<BuildInfo> RELEASE =
      new InfoCommand<>("release", BuildInfo::read);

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

  /**
   * Shows only that the port is open. An Aerospike node outside any cluster also responds {@code
   * ok}.
   */
  public static final InfoCommand<OkResponse> STATUS =
      new InfoCommand<>("status", InfoValueParser::ok);

  private IdentityInfoCommands() {}
}
