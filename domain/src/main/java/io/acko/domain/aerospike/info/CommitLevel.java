package io.acko.domain.aerospike.info;

/** The setting of an Aerospike namespace that says when a server acknowledges a write. */
public final class CommitLevel {
  /** The name of the setting. Its default, {@code off}, leaves the choice to each client. */
  public static final String SETTING = "write-commit-level-override";

  /** An acknowledged write has all its replicas. */
  public static final String ALL = "all";

  /** The server acknowledges a write before it has a second copy. */
  public static final String MASTER = "master";

  private CommitLevel() {}
}
