package io.acko.domain.disruption;

import io.acko.domain.aerospike.config.HeartbeatTiming;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.observation.ClusterResource;
import java.time.Duration;
import java.util.Comparator;

/**
 * The operator's configurable waiting times.
 *
 * @param stabilityWindow how long the nodes must report the same cluster key before a pod is
 *     disrupted or the PDB allows evictions. The value is for the default heartbeat settings. After
 *     a node has stopped, the others still report the old key for up to 2.9 s (measured on server
 *     8.1.2), and the operator's reading of the key can be 2.1 s old. The default of 5 s covers
 *     both.
 * @param scaleDownDelay how long a smaller size must stay in the spec before a pod is removed. The
 *     delay applies only if the size was raised shortly before. It protects against two
 *     controllers, such as an autoscaler and a GitOps tool, that change the size back and forth.
 * @param pollInterval the usual time between two reconciles of a cluster that is changing
 */
public record ReconcileDelays(
    Duration stabilityWindow, Duration scaleDownDelay, Duration pollInterval) {
  public static final ReconcileDelays DEFAULT =
      new ReconcileDelays(Duration.ofSeconds(5), Duration.ofSeconds(15), Duration.ofSeconds(1));

  /**
   * Returns the stability window of a cluster. If its heartbeat settings detect a failed node later
   * than the defaults do, the window grows by that difference. During a change, some nodes still
   * run with the previous spec, so the slower settings of the two specs are used.
   */
  public Duration stabilityWindow(ClusterResource resource) {
    Duration slowest =
        resource
            .desiredAndAppliedSpecs()
            .flatMap(ServerConfig::ofRacks)
            .map(config -> config.heartbeatTiming().detectionTime())
            .max(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    Duration extra = slowest.minus(HeartbeatTiming.DEFAULT.detectionTime());
    return extra.isPositive() ? stabilityWindow.plus(extra) : stabilityWindow;
  }
}
