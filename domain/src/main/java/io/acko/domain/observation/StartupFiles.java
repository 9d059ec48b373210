package io.acko.domain.observation;

import java.time.Duration;

/**
 * The ConfigMap keys with which a recreated pod starts while the operator is stopped (ADR 0069).
 */
public final class StartupFiles {
  /** How long an init container waits for the operator before it uses these files. */
  public static final Duration OPERATOR_TIMEOUT = Duration.ofSeconds(20);

  /**
   * The Kubernetes namespace that the ConfigMap was written for. A pod in another one does not
   * start its server; see {@link CopiedRack}.
   */
  public static final String KUBERNETES_NAMESPACE = "kubernetes-namespace";

  /** One line per pod: its name and the {@code PLACEHOLDER=value} pairs from its Service. */
  public static final String POD_ADDRESSES = "pod-addresses";

  /**
   * One line per Kubernetes node: its name, its boot ID or {@code -}, and its {@code
   * PLACEHOLDER=value} pairs.
   */
  public static final String NODE_ADDRESSES = "node-addresses";

  /** One line per pod whose volumes have been initialized: its name. */
  public static final String INITIALIZED_PODS = "initialized-pods";

  /**
   * One line per member of the last stable cluster: {@code HOST/PORT} of its heartbeat. Present
   * only while pods are being added. Any other pod starts its server only after it has reached one
   * of them.
   */
  public static final String MEMBERS = "members";

  /** Present while a restart with refill is due, so that a new pod waits for its command. */
  public static final String REFILL_DUE = "refill-due";

  /** How long that pod waits. It outlasts a restart or a failover of the operator. */
  public static final Duration REFILL_TIMEOUT = Duration.ofMinutes(5);

  /** The seconds of a migration hold, for a pod that has no annotation with them yet. */
  public static final String MIGRATION_HOLD = "migration-hold";

  private StartupFiles() {}
}
