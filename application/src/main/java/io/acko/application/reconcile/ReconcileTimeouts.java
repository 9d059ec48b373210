package io.acko.application.reconcile;

import java.time.Duration;

/** Timeouts and requeue delays of a reconcile. */
public final class ReconcileTimeouts {
  /** How long the Aerospike nodes have to answer a query or a command. */
  public static final Duration NODE_REQUEST = Duration.ofSeconds(2);

  /** How long the agents have to answer. A policy may block their port, so this wait is short. */
  public static final Duration AGENT_REQUEST = Duration.ofMillis(500);

  /** The limit for all dry runs of a plan, so that a slow webhook cannot prevent every write. */
  public static final Duration DRY_RUN = Duration.ofSeconds(30);

  /** The requeue delay while the informer caches lag behind a write. */
  static final Duration CACHE_LAG = Duration.ofMillis(250);

  /** The requeue delay after a plan was discarded because its input was outdated. */
  static final Duration OUTDATED_PLAN = Duration.ofSeconds(1);

  /** The requeue delay after a force-reconcile annotation could not be removed. */
  static final Duration ANNOTATION_RETRY = Duration.ofMinutes(1);

  /** The longest interval between polls of the nodes while the status cannot be written. */
  static final Duration PROTECTION_POLL = Duration.ofMinutes(1);

  /** The requeue delay after a node rejected a command or did not answer it. */
  public static final Duration COMMAND_RETRY = Duration.ofSeconds(5);

  private ReconcileTimeouts() {}
}
