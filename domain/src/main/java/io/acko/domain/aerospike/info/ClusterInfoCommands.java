package io.acko.domain.aerospike.info;

/** What a server knows of its cluster and of its data. */
public final class ClusterInfoCommands {
  /** The service's statistics. */
  public static final InfoCommand<InfoFields> STATISTICS =
      new InfoCommand<>("statistics", text -> InfoFields.read(text, ';'));

  /** Counts rebalances; -1 before the first, when clients do not yet connect. */
  public static final InfoCommand<Long> PARTITION_GENERATION =
      new InfoCommand<>("partition-generation", InfoValueParser::generation);

  /**
   * Asks for a new cluster key and rebalance. Only the principal does it, the others refuse with
   * {@link InfoErrorCode#NOT_PRINCIPAL}; the safe form is to send it to all.
   */
  public static final InfoCommand<OkResponse> RECLUSTER =
      new InfoCommand<>("recluster:", InfoValueParser::ok);

  private ClusterInfoCommands() {}

  /** Statistics, then settings, of a namespace. */
  public static InfoCommand<InfoFields> namespace(String name) {
    return new InfoCommand<>("namespace/" + name, text -> InfoFields.read(text, ';'));
  }

  /** The cluster key, if the question is answered with yes, from this one node's point of view. */
  public static InfoCommand<String> clusterStable(ClusterStableQuery question) {
    return new InfoCommand<>(question.text(), InfoValueParser::hex);
  }
}
