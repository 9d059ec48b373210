package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import io.acko.adapters.simulation.aerospike.data.DataPath.Read;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.PossibleDataLoss;
import io.acko.domain.status.Reason;
import io.acko.domain.status.StableClusterSnapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Compares the reason {@code RecordsMayBeLost} with what the simulated servers really hold. Each
 * check covers the time between two stable states that the status records.
 *
 * <p>The status must report the reason if a record existed in the first state and is on no server
 * in the second state. The status may be cautious, so its report counts as false only if no server
 * lost its storage, or if only one server of a replicated cluster stopped.
 */
public final class DataAtRiskOracle implements Oracle, MeshListener {
  private final ObjectStore store;
  private final SimulatedAerospike aerospike;
  private final SimulatedClient client;
  private final OracleViolations violations;
  private List<Member> atReconcileStart = List.of();

  /** The members of the last stable state. */
  private List<Member> members = List.of();

  /** The other pods whose servers have run since the last stable state, by name. */
  private final Map<String, Member> added = new TreeMap<>();

  /** The keys of the tracked records that existed in the last stable state. */
  private List<String> records = List.of();

  /** The keys of the lost records for which the status has not reported a loss yet. */
  private List<String> unreported = List.of();

  private boolean reported;
  private final UserConsent consent;

  /** The UIDs of the pods whose replacement emptied their storage for a refill. */
  private final Set<String> refilled = new TreeSet<>();

  /** The volumes whose records were erased since the last stable state. */
  private final Set<String> erased = new TreeSet<>();

  /**
   * The names of the servers that have stopped since the last stable state while their peers lacked
   * the namespace. That happens during the rolling restart that adds or removes the namespace.
   */
  private final Set<String> aloneWithNamespace = new TreeSet<>();

  /** A pod with its server process and its PVCs. */
  private record Member(StoredObject pod, Optional<Server> server, List<StoredObject> pvcs) {}

  public DataAtRiskOracle(
      ObjectStore store,
      SimulatedAerospike aerospike,
      SimulatedClient client,
      OracleViolations violations) {
    this.store = store;
    this.consent = new UserConsent(store, client.namespace());
    this.aerospike = aerospike;
    this.client = client;
    this.violations = violations;
  }

  @Override
  public void onReconcileStart(ClusterKey key) {
    atReconcileStart =
        store.list(Kinds.POD).stream()
            .map(
                pod ->
                    new Member(
                        pod,
                        aerospike.server(pod.key()),
                        pod.pvcNames().stream()
                            .flatMap(name -> store.get(pod.key().sibling(Kinds.PVC, name)).stream())
                            .toList()))
            .toList();
    List<ObjectKey> known = members.stream().map(one -> one.pod().key()).toList();
    atReconcileStart.stream()
        .filter(
            one ->
                one.server().isPresent()
                    && !one.pod().isPreflightPod()
                    && !known.contains(one.pod().key()))
        .forEach(one -> added.putIfAbsent(one.pod().key().name(), one));
  }

  @Override
  public void stopped(Server server) {
    List<Server> peers = aerospike.mesh().running();
    if (hasNamespace(server) && !peers.isEmpty() && peers.stream().noneMatch(this::hasNamespace)) {
      aloneWithNamespace.addAll(server.startParameters().names());
    }
  }

  private boolean hasNamespace(Server server) {
    return server.nodeNamespace(client.namespace()).isPresent();
  }

  @Override
  public void erased(String volume, List<NodeNamespace> data) {
    if (data.stream().anyMatch(one -> one.namespace().equals(client.namespace()))) {
      erased.add(volume);
    }
  }

  @Override
  public void changed(StoreChange change) {
    consent.changed(change);
    // A loss that the user has accepted needs no report.
    if (change.isOfDatabasePod()
        && change.isRemoved()
        && consent.coversRecordsOn(change.before(), /* followsFromFailure= */ false)) {
      records = List.of();
    }
    if (change.isOfDatabasePod()
        && change.before().pod().refillReport().isEmpty()
        && change.after().pod().refillReport().equals(Optional.of(ObservedRefill.EMPTIED))) {
      members.stream()
          .map(Member::pod)
          .filter(pod -> pod.key().equals(change.key()))
          .forEach(pod -> refilled.add(pod.uid().text()));
    }
    if (!change.isOf(Kinds.CLUSTER)) {
      return;
    }
    PersistedOperatorState before = change.before().clusterStatus().operatorState();
    PersistedOperatorState after = change.after().clusterStatus().operatorState();
    Optional<StableClusterSnapshot> stable = after.disruption().lastStable();
    if (stable.isEmpty() || change.after().terminating()) {
      records = List.of();
      unreported = List.of();
      return;
    }
    // A cache that returns to an older version can make the operator repeat a true report with a
    // later time. A report is therefore checked only if its list of pods has changed.
    if (claimsLoss(change.after())
        && !after
            .possibleDataLoss()
            .map(PossibleDataLoss::pods)
            .equals(before.possibleDataLoss().map(PossibleDataLoss::pods))) {
      requirePlausibleLoss(before, after);
    }
    reported |= claimsLoss(change.after());
    if (before.disruption().lastStable().filter(stable.get()::isSameAs).isEmpty()) {
      startPeriod(stable.get());
    }
    // A server can stop between the operator's observation and its status write, so the loss may be
    // reported only in a later status.
    if (reported) {
      unreported = List.of();
    }
    reported &= claimsLoss(change.after()) || !after.disruption().lostNodes().isEmpty();
  }

  /**
   * Called at a new stable state. Finds the records that were lost since the previous stable state,
   * and notes the records that exist now.
   */
  private void startPeriod(StableClusterSnapshot stable) {
    List<Server> servers =
        store.list(Kinds.POD).stream()
            .flatMap(pod -> aerospike.server(pod.key()).stream())
            .filter(Server::isRunning)
            .toList();
    // The cluster can count as stable without an ignored pod. Its PVC still has its records.
    List<Server> ignored =
        members.stream()
            .filter(one -> !stable.pods().containsKey(one.pod().key().name()))
            .filter(one -> store.get(one.pod().key()).isPresent() && !hasLostStorage(one))
            .flatMap(one -> one.server().stream())
            .toList();
    List<String> stopped =
        Stream.concat(members.stream(), added.values().stream())
            .filter(this::hasStopped)
            .map(one -> one.pod().key().name())
            .toList();
    members =
        atReconcileStart.stream()
            .filter(one -> stable.pods().containsValue(one.pod().uid()))
            .toList();
    added.clear();
    if (members.size() < stable.pods().size() || members.stream().anyMatch(this::hasStopped)) {
      // The operator's observation is outdated. Compare the servers at its next observation.
      return;
    }
    erased.clear();
    aloneWithNamespace.clear();
    List<String> held =
        client.audit(key -> read(servers, key)).stream()
            .filter(AuditResult.Kept.class::isInstance)
            .map(kept -> ((AuditResult.Kept) kept).key())
            .toList();
    List<String> missing =
        records.stream()
            .filter(key -> !client.mayBeAbsent(key))
            .filter(key -> read(servers, key) instanceof Read.NotFound)
            .filter(key -> read(ignored, key) instanceof Read.NotFound)
            .toList();
    // A loss that the user accepted needs no report, even if only the servers crashed and no pod
    // was removed.
    if (unreported.isEmpty() && !consent.coversLossWith(stopped)) {
      unreported = missing;
    }
    // Track only the "rest-" keys, which the client never rewrites. A crash may drop a recent
    // write.
    records = held.stream().filter(key -> key.startsWith("rest-")).toList();
  }

  private Read read(List<Server> servers, String key) {
    return servers.stream()
        .flatMap(server -> server.nodeNamespace(client.namespace()).stream())
        .flatMap(namespace -> namespace.record(key).stream())
        .findFirst()
        .<Read>map(found -> new Read.Found(found.value(), found.generation()))
        .orElseGet(Read.NotFound::new);
  }

  private static boolean claimsLoss(StoredObject cluster) {
    return cluster.clusterStatus().problem(Reason.RECORDS_MAY_BE_LOST).isPresent();
  }

  private void requirePlausibleLoss(PersistedOperatorState before, PersistedOperatorState after) {
    if (!after.possibleDataLoss().orElseThrow().namespaces().contains(client.namespace())) {
      return;
    }
    StableClusterSnapshot stable = before.disruption().lastStable().orElseThrow();
    if (members.size() < stable.pods().size()) {
      // A member was replaced before this oracle could note it, so its storage cannot be judged.
      return;
    }

    // A pod that is scaled down takes its records out of the cluster, even if its PVC is kept.
    Set<String> removed =
        after.journal().scaleDown().map(one -> one.pods().keySet()).orElse(Set.of());
    List<Member> stopped =
        Stream.concat(members.stream(), added.values().stream())
            .filter(one -> hasStopped(one) || hasLostStorage(one))
            .toList();
    if (stopped.stream()
        .noneMatch(one -> hasLostStorage(one) || removed.contains(one.pod().key().name()))) {
      violations.reportNonBlocking(this, "RecordsMayBeLost although no server lost its storage");
    } else if (stopped.size() == 1 && wasReplicated(stopped.getFirst(), stable)) {
      violations.reportNonBlocking(
          this, "RecordsMayBeLost although only one server of a replicated cluster stopped");
    }
  }

  /**
   * Returns whether records had several replicas, both in the last stable state and when this
   * member last ran. In between, its server can have been left alone or got a lower factor.
   */
  private boolean wasReplicated(Member member, StableClusterSnapshot stable) {
    String namespace = client.namespace();
    return stable.replicas().getOrDefault(namespace, Integer.MAX_VALUE) > 1
        && !aloneWithNamespace.contains(member.pod().key().name())
        && member.server().stream()
            .filter(this::hasNamespace)
            .noneMatch(
                server ->
                    server.clusterView().size() == 1
                        || server.setting(namespace, "replication-factor") == 1);
  }

  private boolean hasLostStorage(Member member) {
    return !survivesRestart(member)
        ? hasStopped(member)
        : refilled.contains(member.pod().uid().text())
            || member.pvcs().stream()
                .anyMatch(pvc -> !exists(pvc) || erased.contains(pvc.uid().text()))
            || successorLacksFiles(member);
  }

  /**
   * Returns whether the pod was deleted, and the next pod does not use all its data files. If the
   * next server has not started yet, the ConfigMap shows which files it will use.
   */
  private boolean successorLacksFiles(Member member) {
    if (exists(member.pod()) || member.server().isEmpty()) {
      return false;
    }
    Server former = member.server().get();
    List<String> paths = new DataFiles(former, client.namespace()).paths();
    ObjectKey pod = member.pod().key();
    Optional<Server> successor = aerospike.server(pod).filter(one -> !one.equals(former));
    if (successor.isPresent()) {
      return !new DataFiles(successor.get(), client.namespace()).paths().containsAll(paths);
    }
    String statefulSet = pod.name().substring(0, pod.name().lastIndexOf('-'));
    return store
        .get(pod.sibling(ObjectKind.CONFIG_MAP.kind(), statefulSet + "-config"))
        .flatMap(configMap -> configMap.written().text("data", "aerospike.conf"))
        .filter(conf -> !paths.stream().allMatch(conf::contains))
        .isPresent();
  }

  private boolean survivesRestart(Member member) {
    // The server can have started during the reconcile that found the cluster stable.
    return member
        .server()
        .or(() -> aerospike.server(member.pod().key()))
        .map(server -> new DataFiles(server, client.namespace()))
        .map(files -> files.areOn(member.pvcs()) && !files.areIgnoredAtStart())
        .orElse(!member.pvcs().isEmpty());
  }

  private boolean hasStopped(Member member) {
    return !exists(member.pod()) || member.server().filter(Server::isRunning).isEmpty();
  }

  private boolean exists(StoredObject object) {
    return store
        .get(object.key())
        .filter(now -> now.uid().equals(object.uid()) && !now.terminating())
        .isPresent();
  }

  @Override
  public void ended() {
    if (!unreported.isEmpty()) {
      violations.reportBlocking(
          this,
          unreported.size()
              + " records were lost without RecordsMayBeLost, for example "
              + unreported.getFirst());
    }
  }
}
