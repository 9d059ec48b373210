package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that every acknowledged record has a replica on a different running node whenever the
 * operator disrupts a running node.
 *
 * <p>A restart is also allowed if the node keeps the record on a PVC, but only if no other node is
 * running or the cluster has not yet recovered from a fault.
 */
public final class LastReplicaOracle implements Oracle {
  private final ObjectStore store;
  private final SimulatedAerospike aerospike;
  private final SimulatedClient client;
  private final OracleViolations violations;
  private final HistoryOracle history;
  private final ExemptionOracle exemptions;

  /** A hibernating pod keeps its data on its PVC. */
  private final HibernationTracker hibernation = new HibernationTracker();

  /** The UIDs of the pods that the operator has removed. Their servers may run a little longer. */
  private final Set<String> stopping = new TreeSet<>();

  public LastReplicaOracle(
      ObjectStore store,
      SimulatedAerospike aerospike,
      SimulatedClient client,
      OracleViolations violations,
      HistoryOracle history,
      ExemptionOracle exemptions) {
    this.store = store;
    this.aerospike = aerospike;
    this.client = client;
    this.violations = violations;
    this.history = history;
    this.exemptions = exemptions;
  }

  @Override
  public void changed(StoreChange change) {
    hibernation.changed(change);

    if (hibernation.isAllowed()
        || change.by() != StoreWriter.OPERATOR
        || change.kind() == StoreChange.Kind.ADDED) {
      return;
    }
    if (change.isOfDatabasePod()) {
      if (change.isRemoved() && !change.before().terminating()) {
        disrupted(change.before(), /* returns= */ true);
      }
    } else if (change.isOf(Kinds.STATEFUL_SET)) {
      int before = change.before().replicas();
      int after = change.after().replicas();
      if (after < before) {
        store
            .get(change.key().sibling(Kinds.POD, change.key().name() + "-" + (before - 1)))
            .ifPresent(pod -> disrupted(pod, /* returns= */ false));
      }
    }
  }

  private void disrupted(StoredObject pod, boolean returns) {
    stopping.add(pod.uid().text());
    List<String> missing = lastReplicasOn(pod, StoreWriter.OPERATOR, returns);
    if (!missing.isEmpty()) {
      violations.reportBlocking(
          this,
          pod.key()
              + " was disrupted with the last replica of "
              + missing.size()
              + " records, for example "
              + missing.getFirst());
    }
  }

  /**
   * Returns the acknowledged records that no other running node has, unless the stop is exempt.
   *
   * @param returns whether the pod is created again
   */
  List<String> lastReplicasOn(StoredObject pod, StoreWriter by, boolean returns) {
    Optional<Server> server = aerospike.server(pod.key()).filter(Server::isRunning);
    boolean downtimeOnly =
        returns
            && server.filter(this::keepsRecords).isPresent()
            && (history.hasFault() || aerospike.mesh().running().size() == 1);
    if (server.isEmpty() || downtimeOnly) {
      return List.of();
    }
    List<Server> others =
        store.list(Kinds.POD).stream()
            .filter(other -> !other.terminating() || !stopping.contains(other.uid().text()))
            .flatMap(other -> aerospike.server(other.key()).stream())
            .filter(other -> other != server.get() && other.isRunning())
            .toList();
    Set<String> held = held(server.get());
    others.forEach(other -> held.removeAll(held(other)));
    Optional<Exemption> exemption = history.exemptionForStop(by, pod).filter(_ -> !held.isEmpty());
    exemption.ifPresent(exemptions::use);
    return exemption.isPresent() ? List.of() : List.copyOf(held);
  }

  private boolean keepsRecords(Server server) {
    DataFiles files = new DataFiles(server, client.namespace());
    return files.areOnLastingPvcs(store) && !files.areIgnoredAtStart();
  }

  /** Returns the keys for which the server has the acknowledged value. */
  private Set<String> held(Server server) {
    return new TreeSet<>(
        server.nodeNamespace(client.namespace()).map(client::currentIn).orElse(List.of()));
  }
}
