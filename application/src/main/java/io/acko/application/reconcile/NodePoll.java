package io.acko.application.reconcile;

import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ServiceState;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.reconcile.report.NamespaceStatusCalculator;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.NamespaceStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Decides whether the Aerospike nodes have changed since a reconcile. No watch event reports such a
 * change, and querying the nodes costs much less than reconciling.
 */
public final class NodePoll {
  /**
   * The time between polls. With this interval, a change is reported within 15 s even if three
   * requests to the nodes time out. These are the requests of the previous reconcile, of the poll,
   * and of the reconcile that the poll starts.
   */
  public static final Duration INTERVAL = Duration.ofSeconds(8);

  private final ObservedCluster observed;
  private final SortedMap<String, NamespaceStatus> reported;
  private final List<Object> summary;

  private NodePoll(ObservedCluster observed, ClusterStatus status) {
    this.observed = observed;
    this.reported = status.namespaces();
    this.summary = summary(observed, reported);
  }

  /** Returns the poll that follows a reconcile; empty if the reconcile queried no node. */
  public static Optional<NodePoll> after(ReconcileReport report) {
    return report
        .decision()
        .map(ReconcileDecision::observed)
        .filter(observed -> !observed.aerospike().nodes().isEmpty())
        .map(
            observed ->
                new NodePoll(
                    observed,
                    report.result().flatMap(ReconcileResult::status).orElse(observed.status())));
  }

  /** Queries the nodes and returns whether the cluster needs a reconcile. */
  public boolean detectsChange(AerospikeInfoReader reader) {
    ObservedCluster now =
        observed.withNodes(reader.read(observed.queriedServers(), ReconcileTimeouts.NODE_REQUEST));
    // The service state lists faults in serving clients, and some faults expire with time. Pass the
    // time of the last reconcile, so that an expiry alone does not count as a change. The periodic
    // reconcile handles expired faults.
    ServiceState service = observed.aerospike().service();
    return !summary(now.withServiceSince(service, service.at()), reported).equals(summary);
  }

  /**
   * Returns the values whose change starts a reconcile. Steady client load changes none of them.
   */
  private static List<Object> summary(
      ObservedCluster observed, SortedMap<String, NamespaceStatus> reported) {
    return List.of(
        observed.aerospike().nodes().values().stream()
            .map(
                node ->
                    node.known()
                        .map(AerospikeNodeInfo::membership)
                        .map(one -> List.of(one.key().known(), one.integrity().known())))
            .toList(),
        observed.aerospike().service().waitingSince().keySet(),
        // Running out of free blocks is compared separately. The status does not show it if writes
        // have already stopped for another cause (ADR 0073).
        observed.aerospike().nodes().values().stream()
            .flatMap(node -> node.flatMap(AerospikeNodeInfo::namespaces).known().stream())
            .flatMap(all -> all.values().stream())
            .map(one -> one.storage().hasAtMostWritableBlocks(0))
            .toList(),
        observed.aerospike().service().faults().stream()
            .map(fault -> List.of(fault.reason(), fault.pod(), fault.namespace()))
            .toList(),
        emptyNamespacesOfOnlyNode(observed),
        NamespaceStatusCalculator.of(observed, reported));
  }

  /** The PDB allows the eviction of an empty single pod, and must close after its first write. */
  private static List<Boolean> emptyNamespacesOfOnlyNode(ObservedCluster observed) {
    return observed.aerospike().nodes().values().stream()
        .filter(_ -> observed.aerospike().nodes().size() == 1)
        .flatMap(node -> node.flatMap(AerospikeNodeInfo::namespaces).known().stream())
        .flatMap(all -> all.values().stream())
        .map(one -> one.objects().is(0L))
        .toList();
  }
}
