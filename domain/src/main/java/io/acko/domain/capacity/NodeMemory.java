package io.acko.domain.capacity;

import io.acko.domain.json.Quantity;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.PodSettings;
import java.math.BigDecimal;

/**
 * The memory of one node, which its namespaces share.
 *
 * @param systemBytes the total memory that the server sees. This is the host's memory, or the
 *     cgroup's limit if the server tracks its cgroup
 * @param otherBytes the system memory that is used for anything other than records and indexes
 * @param podLimitBytes the memory limit of the server container; 0 if there is no limit
 */
public record NodeMemory(double systemBytes, double otherBytes, double podLimitBytes) {
  /** The resident memory of the pod's agent, which shares the server's limit (measured). */
  private static final int AGENT_MEBIBYTES = 50;

  private static final double IDLE_BYTES =
      (double) (PodSettings.IDLE_SERVER_MEBIBYTES + AGENT_MEBIBYTES) * Usage.MEBIBYTE;

  /**
   * A tolerance for comparisons with the system memory, which is derived from a rounded percentage.
   */
  private static final double ROUNDING = 1.1;

  /** Returns the memory limit of the server container in bytes; 0 for none. */
  public static double limitIn(ClusterSpec spec) {
    return spec.pod()
        .serverResources()
        .text("limits", "memory")
        .flatMap(Quantity::parse)
        .map(BigDecimal::doubleValue)
        .orElse(0.0);
  }

  /**
   * Returns the memory with another container limit. If the server sees no more memory than about
   * its present limit, it is assumed to track its cgroup. Its system memory then changes in
   * proportion to the limit.
   */
  NodeMemory withPodLimit(double bytes) {
    boolean tracksCgroup =
        bytes > 0 && podLimitBytes > 0 && systemBytes <= podLimitBytes * ROUNDING;
    return new NodeMemory(
        tracksCgroup ? systemBytes * bytes / podLimitBytes : systemBytes, otherBytes, bytes);
  }

  /**
   * Returns the memory that a forecast reserves for the agent and a server without records,
   * normally {@link #IDLE_BYTES}. The result is 0 if the pod has no memory limit, or if the limit
   * is at most that amount. For such a small limit, the preflight (a trial start in a separate pod)
   * tests whether the server can run.
   */
  double idleBytes() {
    return podLimitBytes > IDLE_BYTES ? IDLE_BYTES : 0;
  }
}
