package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.LifecycleSettings;
import io.acko.domain.status.DeleteHistory;
import io.acko.domain.status.KnownDeletes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Checks the report of {@link Exemption#COLD_START}. The status must record the deletes that the
 * servers have counted. If a server then loads deleted records, the status must name its pod.
 *
 * <p>It also checks the report of {@link Exemption#DELETE_MISSED_A_COPY}. If a server misses a
 * delete while it is cut off and then rejoins, the status must name its pod. That requires that the
 * operator knew of deletes, and could write a status while it saw the cluster without that server.
 */
public final class ReturnReportOracle implements Oracle, MeshListener {
  private static final String NAMESPACE = "test";

  private final ObjectStore store;
  private final Mesh mesh;
  private final OracleViolations violations;

  /** The servers whose start must be reported. */
  private final List<Server> unreported = new ArrayList<>();

  /** The members that were cut off, until they have rejoined or stopped. */
  private final List<Absence> absences = new ArrayList<>();

  /** The servers whose return to the cluster must be reported. */
  private final List<Server> unreportedRejoins = new ArrayList<>();

  /** The time in which a running server is cut off from its cluster. */
  private static final class Absence {
    private final Server server;
    private boolean hasMissedDelete;
    private boolean isInLastObservation;
    private boolean wasSeen;

    Absence(Server server) {
      this.server = server;
    }
  }

  public ReturnReportOracle(ObjectStore store, Mesh mesh, OracleViolations violations) {
    this.store = store;
    this.mesh = mesh;
    this.violations = violations;
  }

  /** Records that a starting server has loaded deleted records. */
  void loadedDeletedRecords(Server server) {
    if (areDeletesKnown(server)) {
      unreported.add(server);
      forgetReported();
    }
  }

  /** Records that a server which is cut off still has a record that a client has deleted. */
  void missedDelete(Server server) {
    absences.stream()
        .filter(absence -> absence.server.equals(server))
        .forEach(absence -> absence.hasMissedDelete = true);
  }

  private boolean areDeletesKnown(Server server) {
    KnownDeletes known = history().namespaces().getOrDefault(NAMESPACE, KnownDeletes.NONE);
    return server.startParameters().names().stream()
        .anyMatch(name -> known.stores().containsKey(name));
  }

  @Override
  public void beforeCutOff(Server server) {
    endAbsences();
    if (server.clusterView().isMember() && server.clusterView().size() > 1) {
      absences.add(new Absence(server));
    }
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    endAbsences();
    for (Absence absence : absences) {
      if (response instanceof IoResponse.NodesRead(var nodes)) {
        long responses = nodes.values().stream().filter(node -> node.known().isPresent()).count();
        absence.isInLastObservation =
            responses == mesh.running().size()
                && haveOthersFormedACluster(absence.server)
                && areDeletesKnown(absence.server);
      } else if (call instanceof IoRequest.UpdateStatus
          && response instanceof IoResponse.Executed(var outcome)) {
        absence.wasSeen |= absence.isInLastObservation && outcome.succeeded();
      }
    }
  }

  private boolean haveOthersFormedACluster(Server absent) {
    List<Server> others = mesh.running().stream().filter(one -> !one.equals(absent)).toList();
    boolean hasLeft = !absent.clusterView().isMember() || absent.clusterView().size() == 1;
    return hasLeft
        && !others.isEmpty()
        && others.stream()
            .map(Server::clusterView)
            .allMatch(
                view -> view.isMember() && view.migrateAllowed() && view.size() == others.size());
  }

  private void endAbsences() {
    for (Absence absence : List.copyOf(absences)) {
      if (!absence.server.isRunning() || !absence.server.isCutOff()) {
        absences.remove(absence);
        if (absence.hasMissedDelete && absence.wasSeen) {
          unreportedRejoins.add(absence.server);
          forgetReported();
        }
      }
    }
  }

  @Override
  public void changed(StoreChange change) {
    boolean isIdle = unreported.isEmpty() && unreportedRejoins.isEmpty() && absences.isEmpty();
    if (change.isOf(Kinds.CLUSTER) && !isIdle) {
      // The user has deleted the status, or has turned the report off.
      if (change.by() == StoreWriter.USER && !isTracked()) {
        unreported.clear();
        unreportedRejoins.clear();
        absences.clear();
      }
      forgetReported();
    }
  }

  private void forgetReported() {
    List<String> pods = history().report().map(DeleteHistory.Report::pods).orElse(List.of());
    Predicate<Server> isNamed =
        server -> server.startParameters().names().stream().anyMatch(pods::contains);
    unreported.removeIf(isNamed);
    unreportedRejoins.removeIf(isNamed);
  }

  @Override
  public void ended() {
    endAbsences();
    reportMissing(unreported, "has loaded deleted records");
    reportMissing(unreportedRejoins, "has missed deletes, and has rejoined");
    if (isTracked() && hasCountedDeletes() && !history().namespaces().containsKey(NAMESPACE)) {
      violations.reportBlocking(this, "the status does not record that records were deleted");
    }
  }

  /** A server that has stopped again may never have been visible to the operator or a client. */
  private void reportMissing(List<Server> servers, String event) {
    servers.stream()
        .filter(server -> mesh.running().contains(server) && isTracked())
        .forEach(
            server ->
                violations.reportBlocking(
                    this, "node " + server + " " + event + " without a report"));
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
