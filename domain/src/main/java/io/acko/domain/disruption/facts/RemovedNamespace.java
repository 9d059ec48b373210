package io.acko.domain.disruption.facts;

import io.acko.domain.capacity.Headroom;
import io.acko.domain.capacity.NamespaceLimits;
import io.acko.domain.disruption.records.NamespaceReports;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedStorageUsage;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import java.util.List;
import java.util.Optional;

/**
 * An Aerospike namespace that the servers still have, although the spec has removed it.
 *
 * <p>A rolling restart takes the namespace from one pod after the other, and each time its records
 * migrate to the pods that still have it. These migrations ignore stop-writes, and stall for ever
 * on a node without free blocks (server 8.1.2). With five pods at 45%, that happens after the
 * second restart.
 */
public record RemovedNamespace(ObservedCluster observed, String name) {
  /** Returns the namespaces of the servers that neither the spec in effect nor the latest has. */
  public static List<RemovedNamespace> all(ObservedCluster observed) {
    List<String> removed =
        observed.servers().stream()
            .flatMap(server -> observed.node(server.pod()).known().stream())
            .flatMap(node -> node.namespaces().known().stream())
            .flatMap(all -> all.keySet().stream())
            .distinct()
            .filter(name -> !isIn(observed.spec(), name))
            .filter(name -> !isIn(observed.resource().requestedSpec(), name))
            .toList();
    return removed.stream().map(name -> new RemovedNamespace(observed, name)).toList();
  }

  private static boolean isIn(ClusterSpec spec, String name) {
    return ReplicationFactors.of(spec).namespaces().contains(name);
  }

  /** Returns whether the user accepts the loss of the records in the current change. */
  public boolean isGivenUp() {
    return DataLossOverride.of(observed.resource()).covers(name, DataLossOverride.Loss.RECORDS);
  }

  /** Returns whether a server has already started without the namespace. */
  public boolean hasLeftAPod() {
    NamespaceReports reports = new NamespaceReports(observed, name);
    List<String> pods = observed.servers().stream().map(AerospikeEndpoint::pod).toList();
    return reports.podsThatMayHaveIt(pods).size() < pods.size();
  }

  /** Returns a server on which the records are about to reach a limit, or have reached one. */
  public Optional<AerospikeEndpoint> crowdedServer() {
    NamespaceReports reports = new NamespaceReports(observed, name);
    return observed.servers().stream()
        .filter(server -> reports.hasPartitions(server.pod()))
        .filter(
            server ->
                reports
                    .of(server.pod())
                    .filter(one -> one.objects().map(count -> count > 0).is(true))
                    .filter(one -> isCrowded(server.pod(), one))
                    .isPresent())
        .findFirst();
  }

  private boolean isCrowded(String pod, ObservedNamespace namespace) {
    ObservedStorageUsage storage = namespace.storage();
    return namespace.isFull()
        || storage.usedPercent().known().orElse(0)
            >= Headroom.NEARLY_FULL * NamespaceLimits.of(storage).limitPercent()
        || storage.indexesPercent() >= Headroom.NEARLY_FULL * 100
        || storage.memoryHeadroom(observed.node(pod).flatMap(one -> one.host().freeMemoryPercent()))
            <= 0;
  }
}
