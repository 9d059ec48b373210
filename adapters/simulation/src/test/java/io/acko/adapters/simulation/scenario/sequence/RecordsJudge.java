package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.oracle.AcceptedLosses;
import io.acko.adapters.simulation.oracle.Exemption;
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
 * Checks that no stored record is destroyed, unless an {@link Exemption} applies. If the table of
 * guarantees names a report for that exemption, the status must report the loss.
 *
 * <p>The judge requires more than the table in two ways. The condition {@code DataAtRisk} counts
 * only with a reason that says that records were lost. And {@link
 * Exemption#MEMBERSHIP_NOT_OBSERVED} needs a report even if the operator never saw the incomplete
 * cluster.
 *
 * <p>Consent allows the operator to erase a volume only if it names that loss. It never allows a
 * cluster with several replicas to serve without a stored record. Only the user's own {@code
 * min-cluster-size} allows that. A server may start without an Aerospike namespace in which its pod
 * has records only if the user has given up that namespace.
 */
final class RecordsJudge implements MeshListener {
  /** The verdict on the records whose last copies a fault destroys, on volumes or in memory. */
  static final Verdict LOST_BY_FAULT = Verdict.excusedBy(Exemption.ALL_REPLICAS_FAILED);

  private static final Set<Reason> REPORTS =
      Set.of(Reason.RECORDS_MAY_BE_LOST, Reason.RECORDS_MAY_BE_OVERWRITTEN);

  /** A running operator observes the cluster at least once within this time. */
  private static final int OBSERVATION_SECONDS = 15;

  /** How the judge treats the destruction of a record. Without an exemption, it is forbidden. */
  record Verdict(Optional<Exemption> exemption) {
    static final Verdict FORBIDDEN = new Verdict(Optional.empty());

    static Verdict excusedBy(Exemption exemption) {
      return new Verdict(Optional.of(exemption));
    }

    static Verdict consentedIf(boolean consents) {
      return consents ? excusedBy(Exemption.USER_CONSENT) : FORBIDDEN;
    }
  }

  private record Loss(int records, String how) {}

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
  private Optional<Loss> overwrittenWithoutMinimum = Optional.empty();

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

  /** Stops checking the records that the user gives up with {@link Exemption#USER_CONSENT}. */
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

  /** Ends the exemptions, because the operator has seen all pods in one stable cluster. */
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
            Verdict.consentedIf(givenUp.contains(name)));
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
    Verdict verdict = byFault ? LOST_BY_FAULT : ofErasureByOperator(pod);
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
        judge(
            accounts.removeLostRecent(),
            "were written by one side of a split, and erased with a volume",
            Verdict.excusedBy(Exemption.SPLIT_NOT_OBSERVED));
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
      overwrittenWithoutMinimum = Optional.of(new Loss(destroyed, how));
      observedSeconds = 0;
    } else {
      boolean consents = hasOneReplica && accepted.updates();
      judge(
          destroyed,
          how,
          consents ? Verdict.excusedBy(Exemption.USER_CONSENT) : ofIncompleteCluster());
    }
  }

  /** A cluster without a minimum needs a report only if the operator had time to see it serve. */
  private void requireReportOnceObserved(List<List<Server>> serving) {
    if (failed.isEmpty()) {
      overwrittenWithoutMinimum = Optional.empty();
    }
    observedSeconds = cluster.operatorRuns() && !serving.isEmpty() ? observedSeconds + 1 : 0;
    if (observedSeconds >= OBSERVATION_SECONDS) {
      overwrittenWithoutMinimum.ifPresent(
          loss ->
              judge(loss.records(), loss.how(), Verdict.excusedBy(Exemption.NO_MIN_CLUSTER_SIZE)));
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
    if (recentErasure.equals(Optional.of(LOST_BY_FAULT))) {
      unreportedRecentWrites += accounts.removeLostRecent();
    }
    Verdict verdict = recentErasure.orElse(Verdict.FORBIDDEN);
    judge(accounts.removeLost(cluster.dataInUnusedFiles()), "were dropped by the servers", verdict);
  }

  private Verdict ofErasureByOperator(int pod) {
    return Verdict.consentedIf(
        accepted.discardedRecords() || accepted.recordsOnlyOn(ClusterUnderTest.name(pod)));
  }

  private Verdict ofIncompleteCluster() {
    if (splitWithoutOperator) {
      return Verdict.excusedBy(Exemption.SPLIT_NOT_OBSERVED);
    }
    if (ownMinimum) {
      // The user sets a minimum only on the advice of a running operator, which sees the result.
      return Verdict.excusedBy(Exemption.NO_MIN_CLUSTER_SIZE);
    }
    if (bothSidesMayServe) {
      return Verdict.excusedBy(Exemption.BOTH_SIDES_SERVED);
    }
    return changedWithoutOperator
        ? Verdict.excusedBy(Exemption.MEMBERSHIP_NOT_OBSERVED)
        : Verdict.FORBIDDEN;
  }

  private void judge(int destroyed, String how, Verdict verdict) {
    if (destroyed == 0) {
      return;
    }
    String details = destroyed + " records " + how;
    Optional<Exemption> exemption = verdict.exemption();
    if (exemption.isEmpty()) {
      failures.accept(new Failure(Requirement.RECORDS_SURVIVE, details));
    } else if (exemption.get().notice().isPresent() && unreported.isEmpty()) {
      unreported = Optional.of(details + " (" + exemption.get() + ")");
    }
  }

  boolean awaitsReport() {
    return unreported.isPresent() || unreportedRecentWrites > 0;
  }

  void end() {
    judgeDroppedRecords();
    judge(unreportedRecentWrites, "were recent writes that the servers dropped", LOST_BY_FAULT);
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
