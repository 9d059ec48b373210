package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.data.PartitionTable;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.operator.OperatorClock;
import io.acko.domain.disruption.checks.PlannedRefills;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.scaleup.StalePvcCheck;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * Checks that a record does not return after an acknowledged delete. In particular, it must not
 * return after a refill, which is a restart with emptied storage.
 *
 * <p>A server must not load deleted records if its pod evidently could have started empty (see
 * {@link SurplusStarts}). At other starts it may load them, and the {@link ReturnReportOracle} then
 * requires the report. It may also load them if one of these events disturbed its refill:
 *
 * <ul>
 *   <li>Another Aerospike node failed or became full, or a Kubernetes node became unreachable.
 *   <li>The operator's clock changed.
 *   <li>The operator was unavailable until the pod timed out.
 *   <li>The user withdrew the request.
 * </ul>
 *
 * <p>During migrations, a delete does not reach a node that is about to drop the partition. That
 * node's copy can become a replica again if a node fails, or if partition versions have diverged.
 *
 * <p>In all these cases, only the affected records are exempt.
 */
public final class ResurrectionOracle implements Oracle, MeshListener {
  private static final String NAMESPACE = "test";
  private static final Comparator<Key> ORDER =
      Comparator.comparing(Key::name).thenComparing(Key::set);

  /**
   * A clock change this long before a refill can still disturb the refill. The operator compares
   * its clock with the time at which it recorded the restart.
   */
  private static final Duration CLOCK_MATTERS = Duration.ofMinutes(2);

  /** How long before a removal the operator may have last queried the servers. */
  private static final Duration LAST_CHECK = Duration.ofMinutes(1);

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final SimulatedAerospike aerospike;
  private final OperatorClock clock;

  private final Mesh mesh;
  private final OracleViolations violations;
  private final ExemptionOracle exemptions;
  private final ReturnReportOracle reports;
  private final SurplusStarts surplus;
  private final RefillRequests requests;
  private final HibernationTracker hibernation = new HibernationTracker();

  /** The records that must stay deleted. */
  private final Set<Key> deleted = new TreeSet<>(ORDER);

  /**
   * The deleted records of which an Aerospike node still had a copy after the delete. The copy must
   * be gone when the cluster is stable, unless a node fails or partition versions diverge first.
   */
  private final Set<Key> incomplete = new TreeSet<>(ORDER);

  /** The pods whose next server must start empty, with the time of their deletion. */
  private final Map<String, Instant> refilling = new TreeMap<>();

  /**
   * The ready pods that the operator deleted while a refill was requested, with the time of the
   * deletion. Unlike in {@link #refilling}, a pod stays here if a failure disturbs its refill.
   */
  private final Map<String, Instant> requested = new TreeMap<>();

  /** The pods that a scale-down has removed, with the time. Their PVCs are stale. */
  private final Map<String, Instant> removed = new TreeMap<>();

  /** The pods that the user added to a StatefulSet or removed from it, instead of the operator. */
  private final Set<String> scaledByUser = new TreeSet<>();

  private Instant failedAt = Instant.MIN;

  /** When the operator last wrote the cluster while its Ready condition was true. */
  private Instant readyAt = Instant.MIN;

  private int clockChanges;
  private Instant clockChangedAt = Instant.MIN;
  private boolean delayedWrite;

  /** Whether a node has failed since the cluster was last stable. */
  private boolean degraded;

  private record Key(String set, String name) {}

  public ResurrectionOracle(
      SimulationEngine engine,
      ObjectStore store,
      SimulatedAerospike aerospike,
      OperatorClock clock,
      ExemptionOracle exemptions,
      ReturnReportOracle reports,
      SurplusStarts surplus,
      OracleViolations violations) {
    this.exemptions = exemptions;
    this.reports = reports;
    this.surplus = surplus;
    this.requests = new RefillRequests(store);
    this.engine = engine;
    this.store = store;
    this.aerospike = aerospike;
    this.mesh = aerospike.mesh();
    this.clock = clock;
    this.violations = violations;
  }

  /** Records a delete that was acknowledged, or that {@link #tookEffect}. */
  public void deleted(String set, String name) {
    checkIfStable();
    Key key = new Key(set, name);
    if (!exists(key)) {
      deleted.add(key);
    } else if (!degraded && !hasDiverged()) {
      deleted.add(key);
      incomplete.add(key);
    } else {
      exemptions.use(Exemption.DELETE_MISSED_A_COPY);
      mesh.running().stream()
          .filter(server -> server.isCutOff() && has(server, key))
          .forEach(reports::missedDelete);
    }
  }

  /** Returns whether a delete whose outcome the client does not know has removed every replica. */
  public boolean tookEffect(String set, String name) {
    return !exists(new Key(set, name));
  }

  /** Records that a client writes a key again. */
  public void rewritten(String set, String name) {
    deleted.remove(new Key(set, name));
    incomplete.remove(new Key(set, name));
  }

  /**
   * Records that the set of this record was truncated. A truncation misses isolated nodes, and
   * records from a node whose clock is ahead. The record therefore counts as deleted only if no
   * running server still has it. Otherwise, {@link Exemption#DELETE_MISSED_A_COPY} applies.
   */
  public void truncated(String set, String name) {
    Key key = new Key(set, name);
    if (!exists(key)) {
      deleted.add(key);
    }
  }

  @Override
  public void changed(StoreChange change) {
    hibernation.changed(change);
    requests.changed(change);
    if (change.by() == StoreWriter.USER
        && change.isRemoved()
        && (change.isOf(Kinds.CLUSTER) || change.isOf(Kinds.STATEFUL_SET))) {
      // Forget the pods that were removed since the cluster was last Ready. The user has
      // interrupted their scale-down, so their PVCs may hold the last replicas.
      removed.values().removeIf(readyAt::isBefore);
      requested.clear();
    }
    if (change.isOf(Kinds.STATEFUL_SET) && !change.isRemoved()) {
      noticeScaling(change);
    }
    if (change.isOf(Kinds.CLUSTER)) {
      if (change.by() == StoreWriter.OPERATOR
          && change.after().clusterStatus().trueCondition(ConditionType.READY).isPresent()) {
        readyAt = engine.now();
      }
      if (!refilling.isEmpty() && !ClusterSpec.read(change.after().spec()).requestsRefill()) {
        refilling.clear();
      }
      checkIfStable();
    }
    // To Kubernetes, a disconnected kubelet looks the same as a failed Kubernetes node. The
    // operator may therefore abandon the refills of all other pods.
    if (change.isOfDatabasePod()
        && change.after().pod().nodeUnreachable()
        && !change.before().pod().nodeUnreachable()) {
      refilling.keySet().retainAll(Set.of(change.key().name()));
    }
    if (change.isOfDatabasePod() && change.isRemoved() && !change.before().terminating()) {
      stopping(change.before(), change.by());
    }
  }

  private void noticeScaling(StoreChange change) {
    int before = change.before().spec().integer("replicas").orElse(0);
    int after = change.after().spec().integer("replicas").orElse(0);
    for (int ordinal = Math.min(before, after); ordinal < Math.max(before, after); ordinal++) {
      String pod = change.key().name() + "-" + ordinal;
      if (change.by() == StoreWriter.USER) {
        scaledByUser.add(pod);
      } else {
        scaledByUser.remove(pod);
      }
    }
  }

  /** Classifies the stop of a pod as a scale-down, a refill or a failure. */
  private void stopping(StoredObject pod, StoreWriter by) {
    String name = pod.key().name();
    boolean scaledDown =
        by == StoreWriter.STATEFUL_SET_CONTROLLER
            && !hibernation.isAllowed()
            && !scaledByUser.contains(name)
            && pod.pod().ready();
    boolean refills = by == StoreWriter.OPERATOR && requests.includes(pod);
    if (refills && pod.pod().ready()) {
      requested.put(name, engine.now());
    }
    if (scaledDown) {
      removed.put(name, engine.now());
      // The removal of the only replica loses records, as a failure does.
      if (namespaces()
          .anyMatch(data -> data.node().setting(NAMESPACE, "replication-factor") == 1)) {
        onFailure();
      }
    } else if (!refills
        || delayedWrite
        || hasFailedToBecomeReady(pod)
        || !canOthersHoldAllReplicas()) {
      onFailure();
    } else if (!degraded && pod.pod().running()) {
      refilling.put(name, engine.now());
    }
  }

  private boolean canOthersHoldAllReplicas() {
    List<Server> servers = mesh.running();
    return servers.stream()
            .allMatch(server -> server.setting(NAMESPACE, "replication-factor") < servers.size())
        && servers.stream().noneMatch(server -> wouldFillUp(server, servers.size()));
  }

  /** Whether the server lacks the room for its part of the records of one other server. */
  private static boolean wouldFillUp(Server server, int size) {
    return isFull(server, records -> records * size / (size - 1));
  }

  private static boolean isFull(Server server, IntUnaryOperator growth) {
    return server
        .nodeNamespace(NAMESPACE)
        .map(data -> StorageUsage.of(server, data, growth.applyAsInt(data.objects().all())))
        .filter(usage -> usage.stops() || usage.outOfBlocks())
        .isPresent();
  }

  /** A pod counts as failed if it is still not Ready after enough time to start. */
  private boolean hasFailedToBecomeReady(StoredObject pod) {
    long latestStart = engine.now().minus(PlannedRefills.STARTUP_GRACE).toEpochMilli();
    return aerospike.server(pod.key()).filter(server -> server.started() <= latestStart).isPresent()
        && !pod.pod().ready();
  }

  @Override
  public void onDelayedWriteStart(ClusterKey key) {
    delayedWrite = true;
  }

  @Override
  public void onDelayedWriteEnd(ClusterKey key) {
    delayedWrite = false;
  }

  @Override
  public void failed(Server server) {
    onFailure();
  }

  @Override
  public void isolated(Server server) {
    onFailure();
  }

  private void onFailure() {
    degraded = true;
    failedAt = engine.now();
    refilling.clear();
    exemptIncomplete();
  }

  private void exemptIncomplete() {
    for (Key key : incomplete) {
      if (exists(key)) {
        deleted.remove(key);
        exemptions.use(Exemption.DELETE_MISSED_A_COPY);
      }
    }
    incomplete.clear();
  }

  @Override
  public void started(Server server) {
    Optional<Instant> since = take(refilling, server);
    Optional<Instant> restart = take(requested, server);
    Optional<Instant> removal = take(removed, server);
    if (server.namespaces().stream().allMatch(one -> one.objects().all() == 0)) {
      return;
    }
    List<Key> loaded = deleted.stream().filter(key -> has(server, key)).toList();
    if (since.filter(this::wasRefillPossible).isPresent() && !hasFullPeer(server)) {
      report("node " + server + " was restarted by the operator and loaded", loaded);
    } else if (removal.isPresent()) {
      startedOnStalePvc(server, removal.get());
    } else if (restart.isEmpty() && surplus.couldHaveStartedEmpty(server)) {
      report("node " + server + " could have started empty, but loaded", loaded);
    } else if (!loaded.isEmpty()) {
      restart.ifPresentOrElse(
          time -> exemptions.use(Exemption.REFILL_ABANDONED, time),
          () -> exemptions.use(Exemption.COLD_START));
    }
    if (!loaded.isEmpty()) {
      reports.loadedDeletedRecords(server);
    }
    loaded.forEach(deleted::remove);
    onFailure();
  }

  private static Optional<Instant> take(Map<String, Instant> pods, Server server) {
    return server.startParameters().names().stream()
        .flatMap(name -> Stream.ofNullable(pods.remove(name)))
        .findFirst();
  }

  private void startedOnStalePvc(Server server, Instant removal) {
    if (server.startParameters().names().stream().anyMatch(scaledByUser::contains)
        || store.list(Kinds.CLUSTER).stream()
            .anyMatch(cluster -> cluster.annotation(StalePvcCheck.ANNOTATION).isPresent())) {
      exemptions.use(Exemption.USER_CONSENT);
    } else if (failedAt.isAfter(removal.minus(LAST_CHECK))) {
      exemptions.use(Exemption.SCALE_DOWN_ROLLED_BACK, removal);
    } else {
      violations.reportBlocking(this, "node " + server + " started on the PVC of a removed pod");
    }
  }

  /**
   * Returns whether another running server is full. The operator cannot always predict that: the
   * simulation has few partitions, so one server can get far more records than the average.
   */
  private boolean hasFullPeer(Server server) {
    return mesh.running().stream()
        .anyMatch(peer -> !peer.equals(server) && isFull(peer, IntUnaryOperator.identity()));
  }

  /**
   * Returns whether the operator could finish the refill of a pod that it deleted at this time.
   * That requires an unchanged clock, a refill that has not timed out, and a response from every
   * ready pod.
   */
  private boolean wasRefillPossible(Instant since) {
    noticeClockChange();
    return clockChangedAt.isBefore(since.minus(CLOCK_MATTERS))
        && engine.now().isBefore(since.plus(StartupFiles.REFILL_TIMEOUT))
        && store.list(Kinds.POD).stream()
            .filter(pod -> pod.pod().ready())
            .allMatch(pod -> aerospike.info(pod.key(), "status").isPresent());
  }

  private void noticeClockChange() {
    if (clock.changeCount() > clockChanges) {
      clockChanges = clock.changeCount();
      clockChangedAt = engine.now();
    }
  }

  @Override
  public void ended() {
    checkIfStable();
    deleted.removeAll(incomplete);
    report("the cluster has", deleted.stream().filter(this::exists).toList());
  }

  private void checkIfStable() {
    noticeClockChange();
    if (!incomplete.isEmpty() && hasDiverged()) {
      exemptIncomplete();
    }
    if ((degraded || !incomplete.isEmpty()) && isStable()) {
      degraded = false;
      List<Key> back = incomplete.stream().filter(this::exists).toList();
      report("after migrations, the cluster has", back);
      back.forEach(deleted::remove);
      incomplete.clear();
    }
  }

  /** Whether each pod is ready, and their servers form one cluster without migrations. */
  private boolean isStable() {
    List<Server> servers = mesh.running();
    List<StoredObject> pods =
        store.list(Kinds.POD).stream().filter(pod -> !pod.isPreflightPod()).toList();
    return servers.size() == pods.size()
        && pods.stream().allMatch(pod -> pod.pod().ready() && !pod.terminating())
        && servers.stream().allMatch(server -> server.isStableMemberOf(servers.size()));
  }

  private boolean hasDiverged() {
    return namespaces()
        .flatMap(one -> Stream.ofNullable(one.partitionTable()))
        .anyMatch(PartitionTable::hasDuplicates);
  }

  private Stream<NodeNamespace> namespaces() {
    return mesh.running().stream().flatMap(server -> server.nodeNamespace(NAMESPACE).stream());
  }

  private boolean exists(Key key) {
    return mesh.running().stream().anyMatch(server -> has(server, key));
  }

  private static boolean has(Server server, Key key) {
    return server
        .nodeNamespace(NAMESPACE)
        .flatMap(one -> one.record(key.set(), key.name()))
        .isPresent();
  }

  private void report(String subject, List<Key> back) {
    if (!back.isEmpty()) {
      violations.reportBlocking(
          this,
          subject + " " + back.size() + " deleted records, for example " + back.getFirst().name());
    }
  }
}
