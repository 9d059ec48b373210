package io.acko.domain.disruption;

import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.state.topology.RackTopology;
import java.util.Map;

/**
 * Servers that started into a cluster whose replication factors were unequal. They are members and
 * belong to no cluster, and nothing migrates any more even when the factors are equal again, until
 * one of the members leaves (8.1.2). They hold no place in any map, so nothing is lost with them.
 *
 * <p>One that met the others only after a while has a map of its own and stays in it alone. Such a
 * one counts only if it has stood so for minutes, in which a cluster comes together, and nobody has
 * written to it.
 */
public final class OrphanNodes {
  private static final String NO_CLUSTER = "0";

  private OrphanNodes() {}

  /** Whether a pod's server is one; not where anything about it is unknown. */
  public static boolean isShutOut(ObservedCluster observed, String pod) {
    boolean alone = RackTopology.of(observed).pods().size() == 1;
    return observed
        .node(pod)
        .known()
        .filter(node -> isShutOut(node) || (!alone && isLeftAlone(node)))
        .isPresent();
  }

  private static boolean isShutOut(AerospikeNodeInfo node) {
    return node.membership().size().is(0)
        && node.membership().key().is(NO_CLUSTER)
        && node.membership().member().is(true)
        && node.membership().integrity().is(true)
        && node.migrations().allowed().is(false);
  }

  private static boolean isLeftAlone(AerospikeNodeInfo node) {
    return node.membership().size().is(1)
        && node.membership().member().is(true)
        && node.membership().integrity().is(true)
        && node.migrations().allowed().is(false)
        && node.host().uptime().map(up -> up.compareTo(StalledMigrations.FOR_GOOD) > 0).is(true)
        && node.namespaces().map(OrphanNodes::areEmpty).is(true);
  }

  private static boolean areEmpty(Map<String, ObservedNamespace> namespaces) {
    return !namespaces.isEmpty()
        && namespaces.values().stream().allMatch(one -> one.masterObjects().is(0L));
  }
}
