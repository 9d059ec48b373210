package io.acko.domain.pod.migration;

/** What the migration agent is doing. The state file has these names in lower case. */
public enum MigrationPhase {
  /** The server has its own settings. */
  IDLE,
  /**
   * The agent adapts the speed of migrations to the load. This lasts until the migration ends or
   * stalls, or the cluster changes.
   */
  FAST,
  /**
   * Migrations are held, and the stopping pod has not left yet. The hold ends if no pod leaves in
   * time, or if the cluster grows or has to migrate with all its nodes.
   */
  EXPECTING,
  /**
   * Migrations are held, and the cluster lacks a node. This lasts until the cluster is complete
   * again, or until the {@link HoldDeadline}.
   */
  AWAY,
  /** The server is getting its own settings back. */
  RESTORING
}
