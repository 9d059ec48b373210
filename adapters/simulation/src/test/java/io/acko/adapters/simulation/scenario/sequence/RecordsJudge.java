package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.scenario.sequence.Failure.Requirement;
import io.acko.domain.status.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Checks that no stored record is destroyed, unless the user has accepted that loss, or the guide
 * lists the case and the status reports it. The guide ({@code fault-tolerance.md}) lists these
 * cases:
 *
 * <ul>
 *   <li>Faults erase every volume that has a copy of the record.
 *   <li>The network splits a cluster that is so small that both sides reach the minimum. The
 *       operator can report this only if it runs during the split.
 *   <li>A pod joins or returns while the operator is stopped.
 * </ul>
 *
 * <p>Consent to a data loss allows the operator to erase a volume. It never allows a cluster to
 * serve without a stored record. Only the user's own {@code min-cluster-size} allows that.
 */
final class RecordsJudge implements MeshListener {
  private static final Set<Reason> REPORTS =
      Set.of(Reason.RECORDS_MAY_BE_LOST, Reason.RECORDS_MAY_BE_OVERWRITTEN);

  /** How the judge treats the destruction of a record. */
  enum Verdict {
    FORBIDDEN,
    MUST_BE_REPORTED,
    ALLOWED
  }

  private final ClusterUnderTest cluster;
  private final StoredAccounts accounts;
  private final Consumer<Failure> failures;

  /** The verdict on the records that are lost with a volume, by the UID of its PVC. */
  private final Map<String, Verdict> erasures = new TreeMap<>();

  /** The serving clusters in which the client has done its work. */
  private final List<List<Server>> visited = new ArrayList<>();

  private Verdict otherErasures = Verdict.FORBIDDEN;
  private Optional<Verdict> recentErasure = Optional.empty();
  private boolean ownMinimum;
  private boolean bothSidesMayServe;
  private boolean joinedWithoutOperator;
  private boolean splitWithoutOperator;
  private Optional<String> unreported = Optional.empty();

  RecordsJudge(ClusterUnderTest cluster, StoredAccounts accounts, Consumer<Failure> failures) {
    this.cluster = cluster;
    this.accounts = accounts;
    this.failures = failures;
    cluster.mesh().listen(this);
  }

  void expectErasure(StoredObject pvc, Verdict verdict) {
    erasures.put(pvc.uid().text(), verdict);
  }

  void userAcceptsDataLoss() {
    otherErasures = Verdict.ALLOWED;
  }

  /** Consent covers one change, so it ends with the next edit of the spec. */
  void userEditsSpec() {
    otherErasures = Verdict.FORBIDDEN;
  }

  void userSetsMinimum() {
    ownMinimum = true;
  }

  /** Ends the listed cases, because the operator has seen all pods in one stable cluster. */
  void operatorHasCaughtUp() {
    if (recentErasure.isPresent()) {
      judgeDroppedRecords();
    }
    recentErasure = Optional.empty();
    bothSidesMayServe = false;
    joinedWithoutOperator = false;
    splitWithoutOperator = false;
  }

  @Override
  public void started(Server server) {
    joinedWithoutOperator |= !cluster.operatorRuns();
  }

  @Override
  public void isolated(Server server) {
    int size = server.clusterView().size();
    bothSidesMayServe |=
        size > 0 && size <= server.setting(StoredAccounts.NAMESPACE, "replication-factor");
  }

  @Override
  public void erased(String volume, List<NodeNamespace> data) {
    if (!data.isEmpty()) {
      recentErasure = Optional.ofNullable(erasures.get(volume));
      judge(
          accounts.removeLost(),
          "were erased with a volume",
          erasures.getOrDefault(volume, otherErasures));
    }
  }

  /** Lets the client use each new cluster, and looks for the report of an earlier loss. */
  void check() {
    List<List<Server>> serving = cluster.servingClusters();
    splitWithoutOperator |= bothSidesMayServe && !cluster.operatorRuns();
    visited.retainAll(serving);
    serving.stream().filter(members -> !visited.contains(members)).forEach(this::visit);
    if (cluster.status().problems().stream().anyMatch(one -> REPORTS.contains(one.reason()))) {
      unreported = Optional.empty();
    }
  }

  private void visit(List<Server> members) {
    judgeDroppedRecords();
    judge(
        accounts.overwriteMissing(members),
        "were overwritten by the cluster of the pods " + ClusterUnderTest.podsOf(members),
        ofIncompleteCluster());
    if (accounts.open(members.getFirst())) {
      visited.add(members);
    }
  }

  /**
   * If a volume is erased during a migration, the last copy of a record can be in a partition that
   * was only partly filled. The servers may drop that copy, which is part of the same loss.
   */
  private void judgeDroppedRecords() {
    Verdict verdict = recentErasure.orElseGet(this::ofIncompleteCluster);
    judge(accounts.removeLost(), "were dropped by the servers", verdict);
  }

  private Verdict ofIncompleteCluster() {
    if (ownMinimum || splitWithoutOperator) {
      return Verdict.ALLOWED;
    }
    return bothSidesMayServe || joinedWithoutOperator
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
    return unreported.isPresent();
  }

  void end() {
    judgeDroppedRecords();
    unreported.ifPresent(
        details -> failures.accept(new Failure(Requirement.LOSS_IS_REPORTED, details)));
  }

  /** Describes everything that influences the verdict on later events. */
  String state() {
    return List.of(
            otherErasures,
            bothSidesMayServe,
            joinedWithoutOperator,
            splitWithoutOperator,
            awaitsReport())
        .toString();
  }
}
