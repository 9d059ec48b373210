package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.domain.spec.LifecycleSettings;
import io.acko.domain.status.DeleteHistory;
import io.acko.domain.status.KnownDeletes;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the report of {@link Exemption#COLD_START}. The status must record the deletes that the
 * servers have counted. If a server then loads deleted records, the status must name its pod.
 */
public final class ReturnReportOracle implements Oracle {
  private static final String NAMESPACE = "test";

  private final ObjectStore store;
  private final Mesh mesh;
  private final OracleViolations violations;

  /** The servers whose start must be reported. */
  private final List<Server> unreported = new ArrayList<>();

  public ReturnReportOracle(ObjectStore store, Mesh mesh, OracleViolations violations) {
    this.store = store;
    this.mesh = mesh;
    this.violations = violations;
  }

  /** Records that a starting server has loaded deleted records. */
  void loadedDeletedRecords(Server server) {
    KnownDeletes known = history().namespaces().getOrDefault(NAMESPACE, KnownDeletes.NONE);
    if (server.startParameters().names().stream()
        .anyMatch(name -> known.stores().containsKey(name))) {
      unreported.add(server);
      forgetReported();
    }
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOf(Kinds.CLUSTER) && !unreported.isEmpty()) {
      // The user has deleted the status, or has turned the report off.
      if (change.by() == StoreWriter.USER && !isTracked()) {
        unreported.clear();
      }
      forgetReported();
    }
  }

  private void forgetReported() {
    List<String> pods = history().report().map(DeleteHistory.Report::pods).orElse(List.of());
    unreported.removeIf(
        server -> server.startParameters().names().stream().anyMatch(pods::contains));
  }

  @Override
  public void ended() {
    // A server that has stopped again may never have been visible to the operator or to a client.
    unreported.stream()
        .filter(server -> mesh.running().contains(server) && isTracked())
        .forEach(
            server ->
                violations.reportBlocking(
                    this, "node " + server + " has loaded deleted records without a report"));
    if (isTracked() && hasCountedDeletes() && !history().namespaces().containsKey(NAMESPACE)) {
      violations.reportBlocking(this, "the status does not record that records were deleted");
    }
  }

  private boolean hasCountedDeletes() {
    return mesh.running().stream()
        .filter(ReturnReportOracle::hasFiles)
        .flatMap(server -> server.nodeNamespace(NAMESPACE).stream())
        .anyMatch(data -> data.deletes() > 0);
  }

  private static boolean hasFiles(Server server) {
    return server.startParameters().conf().namespaces().stream()
        .filter(namespace -> namespace.name().equals(NAMESPACE))
        .map(namespace -> namespace.block("storage-engine"))
        .anyMatch(engine -> !engine.values("file").isEmpty() || !engine.values("device").isEmpty());
  }

  private boolean isTracked() {
    return store.list(Kinds.CLUSTER).stream()
        .filter(cluster -> cluster.clusterStatus().operatorState().disruption().hasHistory())
        .map(cluster -> LifecycleSettings.in(cluster.spec()))
        .anyMatch(one -> !one.keepsOnRestart() && !one.cacheNamespaces().contains(NAMESPACE));
  }

  private DeleteHistory history() {
    return store.list(Kinds.CLUSTER).stream()
        .map(cluster -> cluster.clusterStatus().operatorState().disruption().deletes())
        .findFirst()
        .orElse(DeleteHistory.NONE);
  }
}
