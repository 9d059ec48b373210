package io.acko.domain.disruption;

import java.time.Duration;

/**
 * The waiting times of the operator that its settings can change.
 *
 * @param stabilityWindow how long the nodes must report the same cluster key before a pod is
 *     disrupted or the PDB allows evictions. After a node has stopped, the others still report the
 *     old key for up to 2.9 s (measured on server 8.1.2).
 * @param scaleDownDelay how long a smaller size must stay in the spec before a pod is removed. Two
 *     controllers that both set the size can flip it back and forth.
 * @param pollInterval the shortest time between two reconciles of a cluster that is changing
 */
public record ReconcileDelays(
    Duration stabilityWindow, Duration scaleDownDelay, Duration pollInterval) {
  public static final ReconcileDelays DEFAULT =
      new ReconcileDelays(Duration.ofSeconds(5), Duration.ofSeconds(15), Duration.ofSeconds(1));
}
