package io.acko.domain.aerospike.info;

import java.util.List;

/** What a server is: its version, its name, what it holds. */
public final class IdentityInfoCommands {
  public static final InfoCommand<String> BUILD =
      new InfoCommand<>("build", InfoValueParser::version);

  /** Deprecated since 8.1.1, and still answered by 8.1.2. */
  public static final InfoCommand<String> EDITION =
      new InfoCommand<>("edition", InfoValueParser::word);

  /** Since 8.1.1; an unrecognized command before. */
  public static final InfoCommand<BuildInfo> RELEASE =
      new InfoCommand<>("release", BuildInfo::read);

  /** Upper-case hex without leading zeros. */
  public static final InfoCommand<String> NODE = new InfoCommand<>("node", InfoValueParser::hex);

  public static final InfoCommand<String> CLUSTER_NAME =
      new InfoCommand<>("cluster-name", InfoValueParser::word);

  /** In the order of the file. */
  public static final InfoCommand<List<String>> NAMESPACES =
      new InfoCommand<>(
          "namespaces",
          text -> InfoValueParser.word(text).then(names -> InfoValueParser.list(names, ';')));

  /**
   * Says no more than that the port is open: a node without a cluster, and the ninth of a Community
   * Edition cluster, answer the same.
   */
  public static final InfoCommand<OkResponse> STATUS =
      new InfoCommand<>("status", InfoValueParser::ok);

  private IdentityInfoCommands() {}
}
