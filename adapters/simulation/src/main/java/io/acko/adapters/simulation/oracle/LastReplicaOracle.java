package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import io.acko.adapters.simulation.aerospike.data.StoredRecord;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.ServerStartParameters;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.pod.InitialConf;
import java.util.ArrayList;
import java.util.Collections;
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
 *
 * <p>A pod whose server has crashed still has its records in its files. The operator may delete
 * such a pod only if the successor would load these files, or if other pods have the records.
 */
public final class LastReplicaOracle implements Oracle, MeshListener {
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

  /** The last server of each pod in which no server has started since. */
  private final List<Server> stopped = new ArrayList<>();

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
  public void started(Server server) {
    stopped.removeIf(
        former ->
            !Collections.disjoint(
                former.startParameters().names(), server.startParameters().names()));
  }

  @Override
  public void stopped(Server server) {
    stopped.add(server);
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
   * Returns the acknowledged records that a stop of this pod endangers, unless the stop is exempt.
   *
   * @param returns whether the pod is created again
   */
  List<String> lastReplicasOn(StoredObject pod, StoreWriter by, boolean returns) {
    Optional<Server> running = aerospike.server(pod.key()).filter(Server::isRunning);
    Set<String> last;
    if (running.isPresent()) {
      last = lastRunningReplicas(pod, running.get(), returns);
    } else {
      // A drain cannot be refused for a pod that is not ready, and a scale-down can be undone.
      last = by == StoreWriter.OPERATOR && returns ? lastStoredReplicas(pod) : Set.of();
    }
    if (last.isEmpty()) {
      return List.of();
    }
    Optional<Exemption> exemption =
        running.filter(server -> isAccepted(pod, server, returns, last)).isPresent()
            ? Optional.of(Exemption.USER_CONSENT)
            : history.exemptionForStop(by, pod);
    exemption.ifPresent(exemptions::use);
    return exemption.isPresent() ? List.of() : List.copyOf(last);
  }

  /** Returns the keys that no other running server has, unless the stop causes only downtime. */
  private Set<String> lastRunningReplicas(StoredObject pod, Server server, boolean returns) {
    boolean downtimeOnly =
        returns
            && successorLoads(pod, server)
            && (history.hasFault() || aerospike.mesh().running().size() == 1);
    if (downtimeOnly) {
      return Set.of();
    }
    Set<String> last = held(server);
    store.list(Kinds.POD).stream()
        .filter(other -> !other.terminating() || !stopping.contains(other.uid().text()))
        .flatMap(other -> aerospike.server(other.key()).stream())
        .filter(other -> other != server && other.isRunning())
        .forEach(other -> last.removeAll(held(other)));
    return last;
  }

  /** Returns the keys that only a stopped pod has, and that its successor would not load. */
  private Set<String> lastStoredReplicas(StoredObject pod) {
    Optional<Server> own = storedBy(pod).filter(server -> !successorLoads(pod, server));
    if (own.isEmpty()) {
      return Set.of();
    }
    Set<String> last = held(own.get());
    aerospike.mesh().running().forEach(other -> last.removeAll(held(other)));
    store.list(Kinds.POD).stream()
        .filter(other -> !other.key().equals(pod.key()))
        .flatMap(other -> storedBy(other).stream())
        .forEach(other -> last.removeAll(held(other)));
    return last;
  }

  /** Returns the stopped server whose records this pod would load if its container restarted. */
  private Optional<Server> storedBy(StoredObject pod) {
    return stopped.stream()
        .filter(server -> server.startParameters().names().contains(pod.key().name()))
        .filter(server -> isReadable(server) && !SimulatedKubernetes.hasLostVolume(store, pod))
        .filter(
            server ->
                new DataFiles(server, client.namespace())
                    .areNamedIn(new InitialConf(store, pod).in(aerospike.mesh().files())))
        .findFirst();
  }

  private boolean isReadable(Server server) {
    Mesh mesh = aerospike.mesh();
    ServerStartParameters start = server.startParameters();
    return server.nodeNamespace(client.namespace()).filter(mesh.data()::contains).isPresent()
        && !new DataFiles(server, client.namespace()).areIgnoredAtStart()
        && mesh.damagedPath(start.conf(), start.mounts()).isEmpty();
  }

  /** Returns whether the pod's successor would start with the records of this server. */
  private boolean successorLoads(StoredObject pod, Server server) {
    DataFiles files = new DataFiles(server, client.namespace());
    return files.areOnLastingPvcs(store)
        && !files.areIgnoredAtStart()
        && files.areNamedIn(new InitialConf(store, pod).ofNewPod());
  }

  /**
   * Returns whether a consent that gives up no pod still covers this stop. A consent to lost
   * updates covers a pod that returns with its records. A consent to evictions covers records with
   * a TTL.
   */
  private boolean isAccepted(StoredObject pod, Server server, boolean returns, Set<String> keys) {
    AcceptedLosses accepted = history.acceptedFor(pod);
    return (accepted.updates() && returns && successorLoads(pod, server))
        || (accepted.evictions() && keys.stream().allMatch(key -> hasTtl(server, key)));
  }

  private boolean hasTtl(Server server, String key) {
    return server
        .nodeNamespace(client.namespace())
        .flatMap(data -> data.record(key))
        .filter(record -> record.expiresAt() != StoredRecord.NEVER)
        .isPresent();
  }

  /** Returns the keys for which the server has the acknowledged value. */
  private Set<String> held(Server server) {
    return new TreeSet<>(
        server.nodeNamespace(client.namespace()).map(client::currentIn).orElse(List.of()));
  }
}
