package io.acko.domain.observation;

import java.time.Duration;

/** Decides whether the servers' clocks are close enough to resolve conflicts by time. */
final class ServerClocks {
  /** The servers compare their clocks in heartbeats, so the figure includes network delays. */
  private static final Duration MAX_SKEW = Duration.ofSeconds(1);

  /** A server that has just started may report no skew only because it has not measured one. */
  private static final Duration TIME_TO_MEASURE = Duration.ofSeconds(10);

  private ServerClocks() {}

  /** Returns false unless every pod's server has compared its clock with those of all others. */
  static boolean agree(ObservedCluster observed) {
    int pods = observed.pods().size();
    return pods >= Math.max(1, observed.spec().size())
        && observed.pods().stream()
            .allMatch(pod -> observed.node(pod.name()).map(node -> agrees(node, pods)).is(true));
  }

  private static boolean agrees(AerospikeNodeInfo node, int pods) {
    return node.membership().size().is(pods)
        && node.host().uptime().map(time -> time.compareTo(TIME_TO_MEASURE) >= 0).is(true)
        && node.host().clockSkew().map(skew -> skew.compareTo(MAX_SKEW) < 0).is(true);
  }
}
