package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.data.StoredRecord;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.ContainerExit;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.spec.ClusterKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks every case in which a PVC with data is erased and then used again. All of these must be
 * true:
 *
 * <ul>
 *   <li>The server that wrote the data was stopped for a planned restart, or its records are
 *       surplus: the other servers are stable and hold all replicas.
 *   <li>Every acknowledged record has another copy.
 *   <li>Enough servers are running to hold all replicas.
 * </ul>
 *
 * <p>If a server fails to start, its PVC may be erased only when an operation in the spec requests
 * it. In that case, only the second condition applies.
 */
public final class WipeOracle implements Oracle, MeshListener {
  private final ObjectStore store;
  private final Mesh mesh;
  private final SimulatedClient client;
  private final OracleViolations violations;
  private final HistoryOracle history;
  private final RefillRequests requests;
  private final ExemptionOracle exemptions;
  private final HibernationTracker hibernation = new HibernationTracker();

  /** The UIDs of the pods that the operator deleted, or whose restart was due. */
  private final Set<String> restarted = new TreeSet<>();

  /** The name of each pod that has existed, by UID. */
  private final Map<String, String> names = new TreeMap<>();

  /**
   * The UIDs of the failing pods for which the user requested a refill (a restart with erased
   * storage). Includes all earlier pods with the same name.
   */
  private final Set<String> repaired = new TreeSet<>();

  /**
   * The UIDs of the pods that may have accepted writes in isolation. A pod is dropped from this set
   * when it is deleted, unless a fault came too late to cancel the deletion.
   */
  private final Set<String> isolated = new TreeSet<>();

  /** The UIDs of the pods whose loss the user has accepted. */
  private final Set<String> accepted = new TreeSet<>();

  /**
   * The names of the pods that answered the operator's last query. The deletion of such a pod can
   * count as a planned restart even if its server has crashed since, because the operator cannot
   * know of that crash.
   */
  private final Set<String> answered = new TreeSet<>();

  public WipeOracle(
      ObjectStore store,
      Mesh mesh,
      SimulatedClient client,
      HistoryOracle history,
      ExemptionOracle exemptions,
      OracleViolations violations) {
    this.history = history;
    this.requests = new RefillRequests(store);
    this.exemptions = exemptions;
    this.store = store;
    this.mesh = mesh;
    this.client = client;
    this.violations = violations;
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (response instanceof IoResponse.NodesRead(var nodes)) {
      answered.removeAll(nodes.keySet());
      nodes.forEach((pod, node) -> node.known().ifPresent(_ -> answered.add(pod)));
    }
  }

  @Override
  public void changed(StoreChange change) {
    hibernation.changed(change);
    requests.changed(change);
    if (change.isOfDatabasePod()) {
      trackRepairs(change);
    }
    if (change.isOfDatabasePod()
        && hibernation.isAllowed()
        && change.by() == StoreWriter.STATEFUL_SET_CONTROLLER
        && change.after().terminating()) {
      restarted.clear();
    } else if (change.isOfDatabasePod()
        && change.isRemoved()
        && !change.before().terminating()
        && answered.contains(change.key().name())
        && (change.by() == StoreWriter.OPERATOR || requests.isDue(change.before()))) {
      restarted.add(change.before().uid().text());
    }
    if (change.isOfDatabasePod()
        && change.isRemoved()
        && acceptsRiskOfRefill(change.by(), change.before())) {
      accepted.add(change.before().uid().text());
    }
    if (change.isOfDatabasePod()
        && change.isRemoved()
        && !change.before().terminating()
        && history.exemptionForStop(change.by(), change.before()).isEmpty()) {
      isolated.remove(change.before().uid().text());
    }
  }

  private boolean acceptsRiskOfRefill(StoreWriter by, StoredObject pod) {
    return history.acceptedFor(pod).crashDuringRefill()
        || history.exemptionForStop(by, pod).equals(Optional.of(Exemption.USER_CONSENT));
  }

  private void trackRepairs(StoreChange change) {
    StoredObject pod = change.before();
    names.put(change.after().uid().text(), change.key().name());
    boolean fails =
        !pod.pod().running()
            && pod.pod()
                .lastTermination()
                .filter(end -> !end.equals(ContainerExit.KILLED))
                .isPresent();
    if (change.isRemoved() && fails && requests.names(pod)) {
      names.entrySet().stream()
          .filter(known -> known.getValue().equals(change.key().name()))
          .forEach(known -> repaired.add(known.getKey()));
    }
  }

  @Override
  public void isolated(Server server) {
    isolated.add(server.startParameters().podUid());
  }

  @Override
  public void erased(String volume, List<NodeNamespace> data) {
    for (NodeNamespace erased : data) {
      if (erased.namespace().equals(client.namespace())
          && isExistingPvc(volume)
          && erased.node() instanceof Server server) {
        check(server, erased);
      }
    }
  }

  private boolean isExistingPvc(String volume) {
    return store.list(Kinds.PVC).stream()
        .anyMatch(pvc -> (volume + "/").startsWith(pvc.uid().text() + "/"));
  }

  private boolean isReadable(NodeNamespace data) {
    return !(data.node() instanceof Server server)
        || server.isRunning()
        || mesh.damagedPath(server.startParameters().conf(), server.startParameters().mounts())
            .isEmpty();
  }

  /**
   * Returns whether a stable cluster of the running servers has all its replicas. A server that is
   * starting and has never had a cluster has accepted no write, so it does not count.
   */
  private boolean isSurplus(Server wiped) {
    List<Server> running =
        mesh.running().stream()
            .filter(one -> one.clusterView().clusterGeneration() > 0)
            .filter(one -> !wasLeftBehind(one, wiped))
            .toList();
    return !running.isEmpty()
        && running.stream()
            .allMatch(
                server ->
                    server.isStableMemberOf(running.size())
                        && server.nodeNamespace(client.namespace()).isPresent()
                        && hasReplicas(
                            server.setting(client.namespace(), "replication-factor"),
                            running.size()));
  }

  /** Returns whether a server is still cut off, and the wiped one was in a cluster without it. */
  private static boolean wasLeftBehind(Server server, Server wiped) {
    return server.isCutOff()
        && !wiped.isCutOff()
        && wiped.clusterView().size() > 0
        && !wiped.clusterView().succession().contains(server.id());
  }

  private static boolean hasReplicas(long factor, int servers) {
    return factor > 1 && factor <= servers;
  }

  private void check(Server server, NodeNamespace erased) {
    boolean isRepair = repaired.contains(server.startParameters().podUid());
    if (!isRepair && !restarted.contains(server.startParameters().podUid()) && !isSurplus(server)) {
      violations.reportBlocking(
          this, "node " + server + " was wiped without a restart by the operator or a surplus");
    }
    // Find the keys whose last readable copy was on the erased volume.
    Set<String> last = new TreeSet<>(client.currentIn(erased));
    mesh.data().stream()
        .filter(other -> other.namespace().equals(client.namespace()) && isReadable(other))
        .flatMap(other -> client.currentIn(other).stream())
        .forEach(last::remove);
    // The HistoryOracle checks the records that other nodes evicted while this node was down.
    last.removeIf(
        key ->
            history.hasEvictions()
                && erased.record(key).orElseThrow().expiresAt() != StoredRecord.NEVER);
    if (!last.isEmpty()
        && history.hasFault()
        && isolated.contains(server.startParameters().podUid())) {
      exemptions.use(Exemption.FAILURE_AFTER_LAST_CHECK);
    } else if (!last.isEmpty()) {
      violations.reportBlocking(
          this, "node " + server + " was wiped with the last copy of " + last);
    } else if (!isRepair
        && restarted.contains(server.startParameters().podUid())
        && mesh.running().size() < server.setting(client.namespace(), "replication-factor")) {
      if (accepted.contains(server.startParameters().podUid())) {
        exemptions.use(Exemption.USER_CONSENT);
      } else {
        violations.reportBlocking(
            this, "node " + server + " was wiped with too few servers for all replicas");
      }
    }
  }
}
