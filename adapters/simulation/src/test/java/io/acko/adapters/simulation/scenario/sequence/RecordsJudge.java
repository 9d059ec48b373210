package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.oracle.AcceptedLosses;
import io.acko.adapters.simulation.scenario.sequence.Failure.Requirement;
import io.acko.domain.status.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Checks that no stored record is destroyed, unless the user has accepted that loss, or the guide
 * lists the case and the status reports it. The guide ({@code fault-tolerance.md}) lists these
 * cases:
 *
 * <ul>
 *   <li>Faults erase every volume that has a copy of the record, apart from a partly filled volume
 *       that the cluster has recovered without.
 *   <li>A fault stops a server that keeps its records in memory. That counts as an erased volume.
 *   <li>The network splits a cluster that is so small that both sides reach the minimum. The
 *       operator can report this only if it runs during the split.
 *   <li>While the operator is stopped, a pod joins or returns, or at most half of the pods serve.
 *   <li>A volume is erased while a restarted pod catches up, and the servers drop recent writes.
 *   <li>The servers keep one replica, so they have no minimum, and they serve while a fault keeps a
 *       pod away. The operator can report this only if it sees that cluster.
 * </ul>
 *
 * <p>Consent allows the operator to erase a volume only if it names that loss. It never allows a
 * cluster with several replicas to serve without a stored record. Only the user's own {@code
 * min-cluster-size} allows that. A server may start without an Aerospike namespace in which its pod
 * has records only if the user has given up that namespace.
 */
final class RecordsJudge implements MeshListener {
  private static final Set<Reason> REPORTS =
      Set.of(Reason.RECORDS_MAY_BE_LOST, Reason.RECORDS_MAY_BE_OVERWRITTEN);

  /** A running operator observes the cluster at least once within this time. */
  private static final int OBSERVATION_SECONDS = 15;

  /** How the judge treats the destruction of a record. */
  enum Verdict {
    FORBIDDEN,
    MUST_BE_REPORTED,
    ALLOWED
  }

  private final ClusterUnderTest cluster;
  private final StoredAccounts accounts;
  private final int replicas;
  private final Consumer<Failure> failures;

  /** The verdict on the records that are lost with a volume, by the UID of its PVC. */
  private final Map<String, Verdict> erasures = new TreeMap<>();

  /** The serving clusters in which the client has done its work. */
  private final List<List<Server>> visited = new ArrayList<>();

  /** The pods whose present volume has been part of a stable cluster. */
  private final Set<Integer> filled = new TreeSet<>();

  /** The pods that were never filled, and that the cluster has recovered without. */
  private final List<Integer> abandoned = new ArrayList<>();

  /** The pods that a fault has removed, and that have not started a server since. */
  private final Set<Integer> removedByFault = new TreeSet<>();

  /** The pods whose server a fault is about to kill. */
  private final Set<Integer> crashed = new TreeSet<>();

  /** The pods that a fault has hit, and that have not been in a serving cluster since. */
  private final Set<Integer> failed = new TreeSet<>();

  /** The entries of every consent that the user gave after removing a namespace from the spec. */
  private final Set<String> givenUp = new TreeSet<>();

  /** What the present cluster has overwritten because it has one replica and no minimum. */
  private Optional<String> overwrittenWithoutMinimum = Optional.empty();

  /** For how long the operator could see the cluster that has done so. */
  private int observedSeconds;

  private AcceptedLosses accepted = AcceptedLosses.none(StoredAccounts.NAMESPACE);
  private Optional<Verdict> recentErasure = Optional.empty();
  private boolean ownMinimum;
  private boolean bothSidesMayServe;
  private boolean changedWithoutOperator;
  private boolean splitWithoutOperator;
  private Optional<String> unreported = Optional.empty();
  private int unreportedRecentWrites;

  /**
   * Creates a judge.
   *
   * @param replicas the lowest replication factor that the user chooses during the run
   */
  RecordsJudge(
      ClusterUnderTest cluster, StoredAccounts accounts, int replicas, Consumer<Failure> failures) {
    this.replicas = replicas;
    this.cluster = cluster;
    this.accounts = accounts;
    this.failures = failures;
    cluster.mesh().listen(this);
  }

  void expectErasure(StoredObject pvc, Verdict verdict) {
    erasures.put(pvc.uid().text(), verdict);
  }

  void faultRemoves(int pod) {
    removedByFault.add(pod);
    failed.add(pod);
  }

  void faultKills(int pod) {
    crashed.add(pod);
    failed.add(pod);
  }

  void userAccepts(AcceptedLosses losses) {
    accepted = losses;
    if (losses.evictions()) {
      accounts.removeExpiring();
    }
    losses.entries().stream().filter(entry -> !cluster.isInSpec(entry)).forEach(givenUp::add);
    if (losses.discardedRecords() && !cluster.isInSpec(StoredAccounts.NAMESPACE)) {
      accounts.removeAll();
    }
  }

  /** Consent covers one change, so it ends with the next edit of the spec. */
  void userEditsSpec() {
    accepted = AcceptedLosses.none(StoredAccounts.NAMESPACE);
  }

  void userSetsMinimum() {
    ownMinimum = true;
  }

  /** Records a stable cluster that the operator has had time to see. */
  void hasRecovered(List<Integer> members) {
    filled.addAll(members);
    abandoned.clear();
    cluster.pods().stream().filter(pod -> !filled.contains(pod)).forEach(abandoned::add);
  }

  /** Ends the listed cases, because the operator has seen all pods in one stable cluster. */
  void operatorHasCaughtUp() {
    if (recentErasure.isPresent()) {
      judgeDroppedRecords();
    }
    accounts.settle();
    recentErasure = Optional.empty();
    // A stopped pod can still have the writes of its side of a split.
    bothSidesMayServe &=
        !accounts.areAllIn(cluster.data(ClusterUnderTest.podsOf(cluster.mesh().running())));
    changedWithoutOperator = false;
    splitWithoutOperator = false;
  }

  @Override
  public void started(Server server) {
    changedWithoutOperator |= !cluster.operatorRuns();
    int pod = ClusterUnderTest.podOf(server);
    removedByFault.remove(pod);
    if (cluster.hasMovedToOtherFiles(pod)) {
      judgeLostStorage(
          pod, "were left in a file that the pod " + pod + " no longer uses", /* byFault= */ false);
    }
    judgeRemovedNamespaces(server);
  }

  private void judgeRemovedNamespaces(Server server) {
    int pod = ClusterUnderTest.podOf(server);
    for (NodeNamespace data : cluster.mesh().data()) {
      String name = data.namespace();
      if (server.nodeNamespace(name).isEmpty()
          && ClusterUnderTest.podOf((Server) data.node()) == pod) {
        judge(
            data.objects().all(),
            "of the namespace " + name + " were removed from the pod " + pod,
            givenUp.contains(name) ? Verdict.ALLOWED : Verdict.FORBIDDEN);
      }
    }
  }

  @Override
  public void stopped(Server server) {
    int pod = ClusterUnderTest.podOf(server);
    boolean byFault = crashed.remove(pod) || removedByFault.contains(pod);
    if (ClusterUnderTest.keepsAccountsInMemory(server)) {
      judgeLostStorage(pod, "were only in the memory of the pod " + pod, byFault);
    }
  }

  private void judgeLostStorage(int pod, String how, boolean byFault) {
    Verdict verdict = byFault ? Verdict.MUST_BE_REPORTED : ofErasureByOperator(pod);
    if (byFault) {
      recentErasure = Optional.of(verdict);
    }
    filled.remove(pod);
    judge(accounts.removeLost(cluster.dataInUnusedFiles()), how, verdict);
  }

  @Override
  public void isolated(Server server) {
    int size =
        server.clusterView().size() > 0 ? server.clusterView().size() : cluster.pods().size();
    bothSidesMayServe |= size <= ClusterUnderTest.factorOf(server);
  }

  @Override
  public void erased(String volume, List<NodeNamespace> data) {
    if (data.stream().anyMatch(one -> one.namespace().equals(StoredAccounts.NAMESPACE))) {
      recentErasure = Optional.ofNullable(erasures.get(volume));
      if (splitWithoutOperator) {
        // The writes of one side are lost, and no later observation shows that there was a split.
        accounts.removeLostRecent();
      }
      int pod = ClusterUnderTest.podOf((Server) data.getFirst().node());
      filled.remove(pod);
      List<NodeNamespace> ignored = new ArrayList<>(cluster.data(abandoned));
      ignored.addAll(cluster.dataInUnusedFiles());
      judge(
          accounts.removeLost(ignored),
          "were erased with a volume",
          erasures.getOrDefault(volume, ofErasureByOperator(pod)));
    }
  }

  /** Lets the client use each new cluster, and looks for the report of an earlier loss. */
  void check() {
    List<List<Server>> serving = cluster.servingClusters();
    splitWithoutOperator |= bothSidesMayServe && !cluster.operatorRuns();
    // The operator cannot know later that these pods have writes which the others lack.
    changedWithoutOperator |=
        !cluster.operatorRuns()
            && serving.stream().anyMatch(members -> 2 * members.size() <= cluster.pods().size());
    visited.retainAll(serving);
    serving.stream().filter(members -> !visited.contains(members)).forEach(this::visit);
    requireReportOnceObserved(serving);
    if (cluster.status().problems().stream().anyMatch(one -> REPORTS.contains(one.reason()))) {
      unreported = Optional.empty();
      overwrittenWithoutMinimum = Optional.empty();
      unreportedRecentWrites = 0;
    }
    if (cluster.status().problem(Reason.RECENT_WRITES_MAY_BE_LOST).isPresent()) {
      unreportedRecentWrites = 0;
    }
  }

  private void visit(List<Server> members) {
    List<Integer> pods = ClusterUnderTest.podsOf(members);
    abandoned.removeAll(pods);
    failed.removeIf(pod -> pods.contains(pod) && !removedByFault.contains(pod));
    judgeDroppedRecords();
    List<Server> withAccounts = members.stream().filter(ClusterUnderTest::hasAccounts).toList();
    if (withAccounts.isEmpty()) {
      return;
    }
    judgeOverwritten(accounts.overwriteMissing(withAccounts), withAccounts);
    // A full cluster refuses writes, so the client would try in vain every second. The user stores
    // nothing new in a namespace after removing it from the spec.
    if (members.stream().anyMatch(RecordsJudge::isFull)
        || !cluster.isInSpec(StoredAccounts.NAMESPACE)
        || accounts.open(withAccounts.getFirst())) {
      visited.add(members);
    }
  }

  private void judgeOverwritten(int destroyed, List<Server> members) {
    String how = "were overwritten by the cluster of the pods " + ClusterUnderTest.podsOf(members);
    boolean hasOneReplica =
        replicas == 1 && members.stream().allMatch(one -> ClusterUnderTest.factorOf(one) == 1);
    if (destroyed > 0 && hasOneReplica && !failed.isEmpty()) {
      overwrittenWithoutMinimum = Optional.of(destroyed + " records " + how);
      observedSeconds = 0;
    } else {
      judge(
          destroyed,
          how,
          hasOneReplica && accepted.updates() ? Verdict.ALLOWED : ofIncompleteCluster());
    }
  }

  /** A cluster without a minimum needs a report only if the operator had time to see it serve. */
  private void requireReportOnceObserved(List<List<Server>> serving) {
    if (failed.isEmpty()) {
      overwrittenWithoutMinimum = Optional.empty();
    }
    observedSeconds = cluster.operatorRuns() && !serving.isEmpty() ? observedSeconds + 1 : 0;
    if (observedSeconds >= OBSERVATION_SECONDS) {
      unreported = unreported.or(() -> overwrittenWithoutMinimum);
    }
  }

  private static boolean isFull(Server server) {
    return server.namespaces().stream().anyMatch(data -> StorageUsage.of(server, data).stops());
  }

  /**
   * If a volume is erased during a migration, the last copy of a record can be in a partition that
   * was only partly filled. The servers may drop that copy, which is part of the same loss.
   */
  private void judgeDroppedRecords() {
    if (recentErasure.equals(Optional.of(Verdict.MUST_BE_REPORTED))) {
      unreportedRecentWrites += accounts.removeLostRecent();
    }
    Verdict verdict = recentErasure.orElseGet(this::ofIncompleteCluster);
    judge(accounts.removeLost(cluster.dataInUnusedFiles()), "were dropped by the servers", verdict);
  }

  private Verdict ofErasureByOperator(int pod) {
    return accepted.discardedRecords() || accepted.recordsOnlyOn(ClusterUnderTest.name(pod))
        ? Verdict.ALLOWED
        : Verdict.FORBIDDEN;
  }

  private Verdict ofIncompleteCluster() {
    if (ownMinimum || splitWithoutOperator) {
      return Verdict.ALLOWED;
    }
    return bothSidesMayServe || changedWithoutOperator
        ? Verdict.MUST_BE_REPORTED
        : Verdict.FORBIDDEN;
  }

  private void judge(int destroyed, String how, Verdict verdict) {
    if (destroyed == 0) {
      return;
    }
    String details = destroyed + " records " + how;
    switch (verdict) {
      case FORBIDDEN -> failures.accept(new Failure(Requirement.RECORDS_SURVIVE, details));
      case MUST_BE_REPORTED -> unreported = unreported.or(() -> Optional.of(details));
      case ALLOWED -> {}
    }
  }

  boolean awaitsReport() {
    return unreported.isPresent() || unreportedRecentWrites > 0;
  }

  void end() {
    judgeDroppedRecords();
    judge(
        unreportedRecentWrites,
        "were recent writes that the servers dropped",
        Verdict.MUST_BE_REPORTED);
    unreported.ifPresent(
        details -> failures.accept(new Failure(Requirement.LOSS_IS_REPORTED, details)));
  }

  /** Describes everything that influences the verdict on later events. */
  String state() {
    return List.of(
            accepted.entries().stream()
                .filter(entry -> entry.startsWith(StoredAccounts.NAMESPACE))
                .toList(),
            bothSidesMayServe,
            changedWithoutOperator,
            splitWithoutOperator,
            awaitsReport())
        .toString();
  }
}
