package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.data.StoredRecord;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Copies;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Checks the fault tolerance that the status reports. If the status reports that the cluster
 * survives the loss of a machine or zone, that machine or zone must not have the last replica of
 * any acknowledged record. The oracle also checks the number of complete copies, and the pods that
 * must not be stopped.
 *
 * <p>A status is checked only if no server has changed since shortly before the reconcile that
 * wrote it. Even then, the operator's cache may not show yet that a new pod has started. The check
 * of the copies therefore skips records that are only on such pods.
 */
public final class FaultToleranceOracle implements Oracle, MeshListener {
  /** How long the other servers can take to notice a change (server 8.1.2: up to 2.9 s). */
  private static final Duration DETECTION_TIME = Duration.ofSeconds(3);

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final SimulatedAerospike aerospike;
  private final SimulatedClient client;
  private final ExemptionOracle exemptions;
  private final OracleViolations violations;
  private Instant reconcileStart = Instant.EPOCH;
  private Instant lastChange = Instant.EPOCH;

  /** All record evictions so far. The servers forget them when the operator resets the cutoff. */
  private final List<Eviction> evictions = new ArrayList<>();

  /**
   * The pods that the current reconcile knows to have started. Either the cache shows their server
   * container, or the status lists them in the last stable cluster.
   */
  private final Set<Uid> knownToHaveStarted = new TreeSet<>(Comparator.comparing(Uid::text));

  public FaultToleranceOracle(
      SimulationEngine engine,
      ObjectStore store,
      SimulatedAerospike aerospike,
      SimulatedClient client,
      ExemptionOracle exemptions,
      OracleViolations violations) {
    this.engine = engine;
    this.store = store;
    this.aerospike = aerospike;
    this.client = client;
    this.exemptions = exemptions;
    this.violations = violations;
  }

  @Override
  public void onReconcileStart(ClusterKey key) {
    reconcileStart = engine.now();
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (!(response instanceof IoResponse.Observed(ReadResult.Found(var view)))) {
      return;
    }
    knownToHaveStarted.clear();
    view.pods().stream()
        .filter(pod -> pod.server() != ServerContainerState.ABSENT)
        .forEach(pod -> knownToHaveStarted.add(pod.uid()));
    view.status()
        .operatorState()
        .disruption()
        .lastStable()
        .ifPresent(stable -> knownToHaveStarted.addAll(stable.pods().values()));
  }

  @Override
  public void onDelayedWriteStart(ClusterKey key) {
    lastChange = engine.now();
  }

  @Override
  public void started(Server server) {
    lastChange = engine.now();
  }

  @Override
  public void stopped(Server server) {
    lastChange = engine.now();
  }

  @Override
  public void evicted(Server server) {
    evictions.add(
        new Eviction(engine.now().toEpochMilli(), server.evictionCutoff(client.namespace())));
  }

  @Override
  public void isolated(Server server) {
    lastChange = engine.now();
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOfDatabasePod() && change.isRemoved()) {
      lastChange = engine.now();
    }
    if (change.isOf(Kinds.CLUSTER)
        && change.by() == StoreWriter.OPERATOR
        && lastChange.plus(DETECTION_TIME).isBefore(reconcileStart)
        && !change.before().clusterStatus().equals(change.after().clusterStatus())) {
      change
          .after()
          .clusterStatus()
          .faultTolerance()
          .ifPresent(
              claim -> {
                check(claim.lostWithNode(), node -> node);
                check(claim.lostWithZone(), SimulatedKubernetes::zoneOf);
              });
      if (change.after().clusterStatus().copies().get(client.namespace())
          instanceof Copies.Counted claim) {
        checkCopies(claim);
      }
    }
  }

  private void checkCopies(Copies.Counted claim) {
    Map<String, NodeNamespace> running = new TreeMap<>();
    Set<String> unseen = new TreeSet<>();
    for (StoredObject pod : store.list(Kinds.POD)) {
      aerospike
          .server(pod.key())
          .filter(Server::isRunning)
          .flatMap(server -> server.nodeNamespace(client.namespace()))
          .ifPresent(data -> running.put(pod.key().name(), data));
      if (!knownToHaveStarted.contains(pod.uid())) {
        unseen.add(pod.key().name());
      }
    }
    Map<String, List<String>> holders = new TreeMap<>();
    running.forEach(
        (pod, data) ->
            client
                .currentIn(data)
                .forEach(key -> holders.computeIfAbsent(key, _ -> new ArrayList<>()).add(pod)));
    holders.values().removeIf(unseen::containsAll);
    holders.forEach(
        (key, pods) -> {
          if (pods.size() >= claim.complete()
              && (pods.size() > 1 || claim.soleHolders().containsAll(pods))) {
            return;
          }
          if (awaitsEviction(key)) {
            return;
          }
          if (isTied(key)) {
            exemptions.use(Exemption.CLOCK_SKEW);
          } else {
            violations.reportBlocking(
                this, "the status says '" + claim.summary() + "', but a record is only on " + pods);
          }
        });
  }

  /**
   * Checks the status for one kind of place: Kubernetes nodes or zones.
   *
   * @param claimed for each place, the percentage that the status says would be lost with it
   * @param placeOf returns the place of a Kubernetes node
   */
  private void check(Map<String, Integer> claimed, Function<String, String> placeOf) {
    // For each record, the place that has all its replicas, or "" if they are in several places.
    Map<String, String> onlyPlace = new TreeMap<>();
    for (StoredObject pod : store.list(Kinds.POD)) {
      String place = placeOf.apply(pod.pod().node());
      aerospike
          .server(pod.key())
          .filter(Server::isRunning)
          .flatMap(server -> server.nodeNamespace(client.namespace()))
          .map(client::currentIn)
          .orElse(List.of())
          .forEach(
              key -> onlyPlace.merge(key, place, (one, other) -> one.equals(other) ? one : ""));
    }
    if (onlyPlace.entrySet().removeIf(one -> !one.getValue().isEmpty() && isTied(one.getKey()))) {
      exemptions.use(Exemption.CLOCK_SKEW);
    }
    claimed.forEach(
        (place, percent) -> {
          if (percent == 0 && onlyPlace.containsValue(place)) {
            violations.reportBlocking(
                this,
                "the status says that the cluster survives the loss of "
                    + place
                    + ", which has the last replica of a record");
          }
        });
  }

  /**
   * Returns whether a record has different versions with the same time and generation. After a
   * write on a server with a fast clock, later writes keep that last-update time. The two sides of
   * a network partition can then create such versions, and no migration makes them equal.
   */
  private boolean isTied(String key) {
    List<StoredRecord> versions =
        store.list(Kinds.POD).stream()
            .flatMap(pod -> aerospike.server(pod.key()).stream())
            .flatMap(
                server ->
                    server
                        .nodeNamespace(client.namespace())
                        .flatMap(data -> data.record(key))
                        .stream())
            .distinct()
            .toList();
    return versions.size() > 1
        && versions.stream().map(one -> one.at() + "/" + one.generation()).distinct().count() == 1;
  }

  /**
   * Returns whether the cluster has evicted a record, and only servers that missed the eviction
   * still have it. The record is gone for clients, so such a server has no copy to protect.
   */
  private boolean awaitsEviction(String key) {
    String namespace = client.namespace();
    List<Server> servers = aerospike.mesh().running();
    return servers.stream()
        .allMatch(
            server ->
                server.nodeNamespace(namespace).flatMap(data -> data.record(key)).stream()
                    .allMatch(record -> missedEviction(server, record)));
  }

  private boolean missedEviction(Server server, StoredRecord record) {
    return evictions.stream()
        .anyMatch(
            eviction ->
                record.at() <= eviction.time()
                    && record.expiresAt() <= eviction.cutoff()
                    && server.evictionCutoff(client.namespace()) < eviction.cutoff());
  }

  /** A record eviction. Both its time and the last evicted expiration time are in milliseconds. */
  private record Eviction(long time, long cutoff) {}
}
