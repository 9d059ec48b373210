package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import java.util.List;
import java.util.Optional;

/**
 * Tracks whether the eviction of a cluster's only pod would erase records, and whether the operator
 * has had the chance to close the PDB since then. The PDB is open while that pod is empty, and no
 * operator learns of the first write before it has happened.
 */
public final class OnlyCopy implements Oracle {
  private final ObjectStore store;
  private final SimulatedAerospike aerospike;

  /** The UID of the pod whose records were at risk when the running reconcile began. */
  private Optional<String> atStart = Optional.empty();

  /** The UID of the pod whose records a complete reconcile has found at risk. */
  private Optional<String> noticed = Optional.empty();

  private boolean hasReadRecords;
  private boolean hasPdbWriteFailed;

  public OnlyCopy(ObjectStore store, SimulatedAerospike aerospike) {
    this.store = store;
    this.aerospike = aerospike;
  }

  /** Returns whether the cluster has one pod, whose successor would lack some of its records. */
  public boolean isAtRisk() {
    return podAtRisk().isPresent();
  }

  /** Returns whether the records are at risk, and the operator could not close the PDB yet. */
  boolean isAtRiskUnnoticed() {
    return isAtRisk() && !podAtRisk().equals(noticed);
  }

  private Optional<String> podAtRisk() {
    List<Server> servers = aerospike.mesh().running();
    if (servers.size() != 1
        || store.list(Kinds.STATEFUL_SET).stream().mapToInt(StoredObject::replicas).sum() != 1) {
      return Optional.empty();
    }
    Server server = servers.getFirst();
    return Optional.of(server.startParameters().podUid())
        .filter(_ -> server.namespaces().stream().anyMatch(data -> losesRecords(server, data)));
  }

  private boolean losesRecords(Server server, NodeNamespace data) {
    DataFiles files = new DataFiles(server, data.namespace());
    return data.objects().all() > 0
        && (!files.areOnLastingPvcs(store)
            || files.areIgnoredAtStart()
            || server.evictionCutoff(data.namespace()) > 0);
  }

  @Override
  public void onReconcileStart(ClusterKey key) {
    atStart = podAtRisk();
    hasReadRecords = false;
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (response instanceof IoResponse.NodesRead(var nodes)) {
      hasReadRecords =
          isAtRisk() && nodes.values().stream().anyMatch(node -> node.known().isPresent());
      noticed = noticed.filter(_ -> isAtRisk());
    } else if (call instanceof IoRequest.Write write
        && write.step().target().kind() == ObjectKind.POD_DISRUPTION_BUDGET) {
      hasPdbWriteFailed =
          !(response instanceof IoResponse.Executed(var outcome) && outcome.succeeded());
    }
  }

  @Override
  public void onReconcileEnd(ClusterKey key, ReconcileRunResult end) {
    if (hasReadRecords && !hasPdbWriteFailed && end.report().earlyEndReason().isEmpty()) {
      noticed = atStart;
    }
  }
}
