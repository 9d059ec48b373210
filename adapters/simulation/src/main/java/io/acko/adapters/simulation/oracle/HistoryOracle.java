package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.data.PartitionTable;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.oracle.Incident.Fact;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Compares the cluster with the client's history each time that the servers form one complete
 * cluster again. A lost or reverted write needs an {@link Exemption} that the preceding {@link
 * Incident} justifies.
 */
public final class HistoryOracle implements Oracle, MeshListener {
  /** How long the other servers can take to notice a failure (server 8.1.2: up to 2.9 s). */
  private static final Duration DETECTION_TIME = Duration.ofSeconds(3);

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final SimulatedAerospike aerospike;
  private final SimulatedClient client;
  private final ExemptionOracle exemptions;
  private final OracleViolations violations;
  private final UserConsent consent;
  private final OnlyCopy onlyCopy;

  private Optional<Incident> incident = Optional.empty();

  /**
   * The last incident that left the servers full. Later record evictions are attributed to this
   * incident too. That ends when an evicting server holds a larger share of the records than {@link
   * #shareWhenFull}.
   */
  private Optional<Incident> leftFull = Optional.empty();

  /** The {@link #share} of a server when the incident {@link #leftFull} ended. */
  private double shareWhenFull;

  private int replicas = 1;
  private int members;
  private boolean lostWrites;
  private boolean hasEverEvicted;

  /**
   * Whether the cluster has ever been ready. Until then, the operator cannot detect a missing
   * member.
   */
  private boolean wasReady;

  private boolean clocksDiffered;
  private boolean sawMissingMember;

  /** Whether a PDB that blocks all pod evictions has been written since the last fault. */
  private boolean pdbClosedSinceFault = true;

  /** When each pod last had a fault, by its UID. */
  private final Map<String, Instant> lastFaults = new TreeMap<>();

  private Instant lastQuery = Instant.EPOCH;

  public HistoryOracle(
      SimulationEngine engine,
      ObjectStore store,
      SimulatedAerospike aerospike,
      SimulatedClient client,
      OnlyCopy onlyCopy,
      ExemptionOracle exemptions,
      OracleViolations violations) {
    this.engine = engine;
    this.store = store;
    this.aerospike = aerospike;
    this.client = client;
    this.onlyCopy = onlyCopy;
    this.exemptions = exemptions;
    this.violations = violations;
    this.consent = new UserConsent(store, client.namespace());
  }

  /** Returns whether any acknowledged write has been lost so far. */
  public boolean hasLostWrites() {
    return lostWrites;
  }

  /** Reports any lost write, even one that has an exemption. */
  public void requireNoLoss() {
    if (lostWrites) {
      violations.reportBlocking(
          this, "writes were lost without a fault or consent: " + exemptions.counts());
    }
  }

  /** Returns whether a node has failed or was isolated since the cluster was last complete. */
  boolean hasFault() {
    return incident.filter(Incident::hasFault).isPresent();
  }

  /** Returns whether records were evicted since the cluster was last complete. */
  boolean hasEvictions() {
    return incident.filter(Incident::hasEvictions).isPresent();
  }

  /** Returns what the user has accepted while this pod existed. */
  AcceptedLosses acceptedFor(StoredObject pod) {
    return consent.acceptedFor(pod);
  }

  /** Returns why this actor may stop a pod that has the last replica of a record, if it may. */
  Optional<Exemption> exemptionForStop(StoreWriter by, StoredObject pod) {
    boolean drain = by == StoreWriter.DRAIN;
    if (consent.coversRecordsOn(pod, hasLostReplicasByFault())) {
      return Optional.of(Exemption.USER_CONSENT);
    }
    if (drain && onlyCopy.isAtRiskUnnoticed()) {
      return Optional.of(Exemption.ONLY_NODE_EVICTED);
    }
    boolean unnoticed = drain ? !pdbClosedSinceFault : hasFaultAfterLastCheck(pod);
    return Optional.of(Exemption.FAILURE_AFTER_LAST_CHECK).filter(_ -> hasFault() && unnoticed);
  }

  private boolean hasLostReplicasByFault() {
    return incident.filter(Incident::hasFaultDespiteReplicas).isPresent()
        && aerospike.mesh().running().stream()
            .noneMatch(server -> server.setting(client.namespace(), "replication-factor") == 1);
  }

  /**
   * Returns whether a fault came too late for the operator's last check. The crash of the pod's own
   * server does not count, because it does not change which other pods have its records.
   */
  private boolean hasFaultAfterLastCheck(StoredObject pod) {
    boolean runs = aerospike.server(pod.key()).filter(Server::isRunning).isPresent();
    return lastFaults.entrySet().stream()
        .filter(fault -> runs || !fault.getKey().equals(pod.uid().text()))
        .anyMatch(fault -> fault.getValue().isAfter(lastQuery.minus(DETECTION_TIME)));
  }

  @Override
  public void changed(StoreChange change) {
    consent.changed(change);
    if (change.isOf(Kinds.CLUSTER)) {
      wasReady =
          !change.isRemoved()
              && (wasReady
                  || change.after().clusterStatus().trueCondition(ConditionType.READY).isPresent());
    }
    if (change.isOfDatabasePod() && change.isRemoved() && !change.before().terminating()) {
      removed(change);
    } else if (change.isOf(Kinds.CLUSTER)
        && change.by() == StoreWriter.OPERATOR
        && sawMissingMember
        && !change.before().clusterStatus().equals(change.after().clusterStatus())) {
      incident.filter(Incident::hasFault).ifPresent(open -> open.add(Fact.OBSERVED));
    } else if (change.isOf(ObjectKind.POD_DISRUPTION_BUDGET.kind())) {
      pdbClosedSinceFault |= EvictionApi.blocksAll(change.after());
    }
  }

  private void removed(StoreChange change) {
    String pod = change.before().uid().text();
    switch (change.by()) {
      case OPERATOR, DRAIN, STATEFUL_SET_CONTROLLER -> plannedStop(change.by(), change.before());
      case GARBAGE_COLLECTOR -> {
        incident().add(Fact.DELETED_BY_USER);
        fault(Fact.FAILURE, pod);
      }
      case USER, KUBELET, SCHEDULER, CLAIM_CONTROLLER -> fault(Fact.FAILURE, pod);
    }
  }

  private void plannedStop(StoreWriter by, StoredObject pod) {
    Optional<Exemption> exemption = exemptionForStop(by, pod);
    AcceptedLosses accepted = consent.acceptedFor(pod);
    addIf(exemption.equals(Optional.of(Exemption.USER_CONSENT)), Fact.RECORDS_GIVEN_UP);
    addIf(exemption.equals(Optional.of(Exemption.ONLY_NODE_EVICTED)), Fact.ONLY_NODE_EVICTED);
    addIf(accepted.updates(), Fact.UPDATES_GIVEN_UP);
    addIf(accepted.evictions(), Fact.EVICTIONS_ACCEPTED);
    addIf(accepted.crashDuringRefill(), Fact.REFILL_RISK_ACCEPTED);
  }

  private void addIf(boolean holds, Fact fact) {
    if (holds) {
      incident().add(fact);
    }
  }

  @Override
  public void started(Server server) {
    // A workload can set the cutoff by command, to stand for an eviction before the run began.
    hasEverEvicted |= server.evictionCutoff(client.namespace()) > 0;
    incident();
  }

  @Override
  public void stopped(Server server) {
    clocksDiffered |= server.clock(0) != 0;
    if (server.nodeNamespace(client.namespace()).isPresent()) {
      incident().addStop((int) server.setting(client.namespace(), "replication-factor"));
    }
  }

  @Override
  public void failed(Server server) {
    fault(Fact.FAILURE, server.startParameters().podUid());
  }

  @Override
  public void isolated(Server server) {
    fault(Fact.ISOLATION, server.startParameters().podUid());
  }

  @Override
  public void evicted(Server server) {
    hasEverEvicted = true;
    incident().add(Fact.RECORDS_EVICTED);
    leftFull = leftFull.filter(_ -> share(server) <= shareWhenFull);
    leftFull.ifPresent(cause -> cause.add(Fact.RECORDS_EVICTED));
  }

  /** Returns the part of all records that the server holds, from 0 to 1. */
  private double share(Server server) {
    return server
        .nodeNamespace(client.namespace())
        .map(NodeNamespace::partitionTable)
        .map(table -> (double) table.replicas() / table.members().size())
        .orElse(0.0);
  }

  private void fault(Fact fact, String podUid) {
    incident().add(fact);
    lastFaults.put(podUid, engine.now());
    pdbClosedSinceFault = false;
  }

  private Incident incident() {
    if (incident.isEmpty()) {
      incident = Optional.of(new Incident(engine.now(), replicas));
      sawMissingMember = false;
    }
    return incident.get();
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (response instanceof IoResponse.NodesRead) {
      lastQuery = engine.now();
    } else if (response instanceof IoResponse.Observed(var result)) {
      checkIfComplete();
      sawMissingMember =
          result
              .found()
              .filter(view -> wasReady && view.startedServers().size() < members)
              .isPresent();
    }
  }

  /** Ends the incident if the cluster is complete. Call it before the client overwrites keys. */
  public void checkIfComplete() {
    List<Server> servers = aerospike.mesh().running();
    if (isComplete(servers)) {
      incident.ifPresent(ended -> audit(ended, servers));
      incident = Optional.empty();
      members = servers.size();
      replicas =
          servers
              .getFirst()
              .nodeNamespace(client.namespace())
              .map(NodeNamespace::partitionTable)
              .map(PartitionTable::replicas)
              .orElse(1);
    }
  }

  private boolean isComplete(List<Server> servers) {
    return !servers.isEmpty()
        && servers.stream().allMatch(server -> server.isStableMemberOf(servers.size()))
        && store.list(Kinds.STATEFUL_SET).stream().mapToInt(StoredObject::replicas).sum()
            == servers.size()
        && store.list(Kinds.POD).stream()
                .filter(pod -> !pod.terminating() && aerospike.server(pod.key()).isPresent())
                .count()
            == servers.size();
  }

  private void audit(Incident ended, List<Server> servers) {
    clocksDiffered |= servers.stream().anyMatch(server -> server.clock(0) != 0);
    if (clocksDiffered) {
      ended.add(Fact.CLOCK_SKEW);
    }
    Map<Exemption, Instant> used = new EnumMap<>(Exemption.class);
    List<AuditResult.Lost> unexplained = new ArrayList<>();
    for (AuditResult.Lost lost : lost(servers.getFirst())) {
      Incident cause = cause(ended, lost);
      cause
          .explain(lost, hasEverEvicted)
          .ifPresentOrElse(
              exemption -> used.put(exemption, cause.start()), () -> unexplained.add(lost));
      client.forget(lost.key());
      lostWrites = true;
    }
    used.forEach(exemptions::use);
    // Remember a scale-down even if no records were evicted yet. A server evicts only when its
    // namespace supervisor (nsup) next runs, which can be after the scale-down has ended.
    if (servers.size() < members || (ended.hasEvictions() && leftFull.isEmpty())) {
      leftFull = Optional.of(ended);
      shareWhenFull = share(servers.getFirst());
    }
    if (!unexplained.isEmpty()) {
      violations.reportBlocking(
          this,
          "%d writes were lost after %s, for example %s"
              .formatted(unexplained.size(), ended, unexplained.getFirst()));
    }
  }

  /**
   * Returns the incident that explains a loss, which may be an earlier incident that left the
   * servers full. Record evictions stop just below the threshold, so the client's next writes start
   * them again.
   */
  private Incident cause(Incident ended, AuditResult.Lost lost) {
    return leftFull
        .filter(
            _ ->
                ended.hasEvictions()
                    && lost.found().isEmpty()
                    && ended.explain(lost, hasEverEvicted).isEmpty())
        .orElse(ended);
  }

  private List<AuditResult.Lost> lost(Server through) {
    return aerospike
        .mesh()
        .through(through, client.namespace(), engine.now().toEpochMilli())
        .stream()
        .flatMap(path -> client.audit(path::read).stream())
        .filter(AuditResult.Lost.class::isInstance)
        .map(AuditResult.Lost.class::cast)
        .toList();
  }
}
