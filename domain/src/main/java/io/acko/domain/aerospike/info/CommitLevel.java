package io.acko.domain.aerospike.info;

/** The setting of an Aerospike namespace that says when a server acknowledges a write. */
public final class CommitLevel {
  /** The name of the setting. */
  public static final String SETTING = "write-commit-level-override";

  /** The server's default, which leaves the choice to each client. */
  public static final String OFF = "off";

  /** An acknowledged write has all its replicas. */
  public static final String ALL = "all";

  /** The server acknowledges a write before it has a second copy. */
  public static final String MASTER = "master";

  private CommitLevel() {}

  /** Returns whether a server is known to have this level in a namespace. */
  public static boolean is(RunningConfig config, String namespace, String level) {
    return config.has(RunningConfig.namespace(namespace), SETTING, level);
  }
}
