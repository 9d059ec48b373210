package io.acko.domain.pod.migration;

import io.acko.domain.pod.InfoReply;

/** Decides whether a pod that stops asks the other Aerospike nodes to hold migrations. */
public final class LeaveRules {
  private LeaveRules() {}

  /**
   * Returns whether the hook may request a hold at all.
   *
   * @param isUnanswered whether the pod has the note that its server has never responded
   */
  public static boolean mayRequestHold(boolean isUnanswered, HoldDeadline deadline) {
    return !isUnanswered && !deadline.forbidsHolds();
  }

  /** Returns the info command whose reply {@link #isStable} judges. */
  public static String stabilityCommand(ClusterStatistics cluster) {
    return "cluster-stable:size=" + cluster.size() + ";ignore-migrations=false";
  }

  /** A server that hangs, or that leaves a cluster that lacks replicas already, gets no hold. */
  public static boolean isStable(InfoReply reply) {
    return reply.text().filter(Numerals::isHex).isPresent();
  }
}
