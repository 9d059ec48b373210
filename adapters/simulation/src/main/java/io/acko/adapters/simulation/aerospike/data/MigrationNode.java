package io.acko.adapters.simulation.aerospike.data;

/** The view of a node that migrations need. */
public interface MigrationNode {
  NodeId id();

  /** Returns false once the process has exited, even if no other node has noticed. */
  boolean isRunning();

  /** Returns {@code migrate-threads}. Zero halts outgoing migrations. */
  int migrateThreads();

  /** Returns {@code migrate-max-num-incoming}. */
  int migrateMaxIncoming();

  /** Returns the statistics interval that contains {@code now}, given in milliseconds. */
  long tick(long now);

  /**
   * Returns what the node's own clock, which may be wrong, shows at {@code now}, in milliseconds.
   */
  long clock(long now);

  /** Returns a numeric namespace parameter. */
  long setting(String namespace, String parameter);

  /** Returns whether conflicts are resolved by last-update time instead of generation. */
  boolean latestWins(String namespace);

  /** Returns whether the namespace is in stop-writes, which does not apply to migrations. */
  boolean stopsWrites(String namespace);

  /** Returns whether the namespace rejects client writes because of clock skew. */
  boolean stopsWritesForClockSkew(String namespace);

  /** Returns whether the namespace cannot store another record, even from a migration. */
  boolean isOutOfBlocks(String namespace);

  /** Called when the node's partition map changes. */
  void mapChanged();

  /** Returns whether the process makes no progress at {@code now}, given in milliseconds. */
  boolean isStalled(long now);

  /** Returns whether large packets between this node and its peers are lost. */
  boolean losesLargePackets();
}
