package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.data.Bins;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.data.DataPath.Write;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.data.StoredRecord;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.domain.disruption.facts.DataLossOverride;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks that an update of one bin destroys no record that is stored on the PVC of an absent
 * server.
 *
 * <p>The client keeps accounts, each with an owner and a balance that only grows. If a cluster has
 * no copy of an account, an update creates a stub, which is a record without the owner. If the
 * cluster has only an old copy, the update continues from an old balance. Either result later
 * replaces the real record. The exemptions of the {@link HistoryOracle} do not excuse this.
 */
public final class PartialUpdateOracle implements Oracle, MeshListener {
  /** The bin that the client writes only when it opens an account. */
  public static final String OWNER = "owner";

  /** The bin that the client increments. */
  public static final String BALANCE = "balance";

  private static final List<String> REPORTS =
      List.of("RecordsMayBeOverwritten", "RecordsMayBeLost");

  private final SimulationEngine engine;
  private final Mesh mesh;
  private final String namespace;
  private final HolderTracker tracker;
  private final ExemptionOracle exemptions;
  private final OracleViolations violations;
  private final Map<String, Account> accounts = new TreeMap<>();

  /**
   * The first destroyed record that the status has not reported yet. An {@link Exemption} excuses
   * the destruction itself, but not a missing report.
   */
  private Optional<Damage> unreported = Optional.empty();

  /** Whether the operator has had enough time to report the damage in {@link #unreported}. */
  private boolean reportDue;

  /** Whether the status currently has a problem with one of the reasons in {@link #REPORTS}. */
  private boolean statusReports;

  /** The generation of the spec for which the user accepts lost updates; 0 if there is none. */
  private long acceptedGeneration;

  private int destroyed;

  /** An account's acknowledged balance, and its last-update time in milliseconds. */
  private record Account(long balance, long updatedAt) {}

  /** When a record was destroyed, and through which member of which Aerospike cluster. */
  private record Damage(Instant at, Server server, String clusterKey) {
    boolean clusterStillServes() {
      return server.isRunning() && server.clusterView().key().equals(clusterKey);
    }
  }

  public PartialUpdateOracle(
      SimulationEngine engine,
      Mesh mesh,
      String namespace,
      HolderTracker tracker,
      ExemptionOracle exemptions,
      OracleViolations violations) {
    this.engine = engine;
    this.mesh = mesh;
    this.namespace = namespace;
    this.tracker = tracker;
    this.exemptions = exemptions;
    this.violations = violations;
    tracker.afterEachSample(this::updateReportDue);
  }

  /** Returns how many accounts updates have destroyed, with or without an exemption. */
  public int destroyed() {
    return destroyed;
  }

  /** Returns whether the account is checked. After a loss, the client has to open it again. */
  public boolean isOpen(String key) {
    return accounts.containsKey(key);
  }

  /** Starts to check an account that a stable cluster has acknowledged. */
  public void opened(String key, Bins bins) {
    accounts.put(key, new Account(bins.get(BALANCE), lastUpdateTime(key)));
  }

  /** Checks an update that the client has sent through this server. */
  public void updated(String key, Server through, DataPath.Update update) {
    Account account = accounts.get(key);
    if (account == null || update.after().equals(update.before())) {
      return;
    }

    if (isCurrent(update.before(), account)) {
      long balance =
          update.outcome() instanceof Write.Acked ? update.after().get(BALANCE) : account.balance();
      accounts.put(key, new Account(balance, lastUpdateTime(key)));
      return;
    }

    accounts.remove(key);
    List<Server> group = clusterOf(through);
    Map<String, NodeNamespace> absent = tracker.dataOutside(group, namespace);
    boolean stub = !update.before().has(OWNER);
    absent
        .values()
        .removeIf(
            data ->
                data.record(key)
                    .map(record -> Bins.parse(record.value()))
                    .filter(bins -> stub ? bins.has(OWNER) : isCurrent(bins, account))
                    .isEmpty());
    // If no PVC has the record, it was lost before the update. The HistoryOracle judges such
    // losses.
    if (!absent.isEmpty()) {
      destroyed++;
      exemption(through, group, update)
          .ifPresentOrElse(
              exemption -> excuse(exemption, through, group),
              () ->
                  violations.reportBlocking(
                      this,
                      "the servers %s wrote %s as {%s}, while its record with the balance %d was on the PVCs of %s"
                          .formatted(
                              group,
                              key,
                              update.after().text(),
                              account.balance(),
                              absent.keySet())));
    }
  }

  private static boolean isCurrent(Bins bins, Account account) {
    return bins.has(OWNER) && bins.get(BALANCE) >= account.balance();
  }

  private Optional<Exemption> exemption(
      Server through, List<Server> group, DataPath.Update update) {
    Holders holders = tracker.holders();
    List<Holders.Volume> present = tracker.volumesOf(group);
    if (!tracker.policy().hasMinimumFor(namespace)
        || tracker.isUnreplicated(namespace)
        || tracker.hasStartedWithoutMinimum(group)) {
      return Optional.of(Exemption.NO_MIN_CLUSTER_SIZE);
    }
    if (tracker.minimumMayBeTooLow()) {
      return Optional.of(Exemption.MEMBERSHIP_NOT_OBSERVED);
    }
    if (tracker.rejoinedServerMadeUpMinimum(group)) {
      return Optional.of(Exemption.OUTDATED_SERVER_REJOINED);
    }
    if (!update.before().has(OWNER)) {
      // The remaining exemptions excuse the update of an old copy, but never a stub.
      return Optional.empty();
    }
    if (holders.areCoveredBy(present)
        || holders.without(tracker.volumesLeftBehindBy(group)).areCoveredBy(present)) {
      return Optional.of(Exemption.OLD_COPY_UPDATED);
    }
    if (isCutOffWithFormerMap(through) && !(update.outcome() instanceof Write.Acked)) {
      return Optional.of(Exemption.CUT_OFF_SERVER_UPDATED);
    }
    return Optional.empty();
  }

  /** Returns whether the partition map of a server still lists peers that it cannot reach. */
  private boolean isCutOffWithFormerMap(Server server) {
    return server.isCutOff()
        && server
            .nodeNamespace(namespace)
            .map(NodeNamespace::partitionTable)
            .filter(table -> table.members().size() > 1)
            .isPresent();
  }

  private void excuse(Exemption exemption, Server through, List<Server> group) {
    exemptions.use(exemption);
    if (exemption == Exemption.CUT_OFF_SERVER_UPDATED) {
      // No incomplete cluster has formed, so the operator sees only a split.
      return;
    }
    if (unreported.isEmpty()
        && !statusReports
        && !(acceptedGeneration > 0 && tracker.holders().replicas() == 1)
        && !tracker.policy().expendable().contains(namespace)
        && tracker.isKnownIncomplete(group)) {
      unreported = Optional.of(new Damage(engine.now(), through, through.clusterView().key()));
    }
  }

  /** A report is due if the incomplete cluster has served for so long that the operator saw it. */
  private void updateReportDue() {
    if (!reportDue) {
      unreported = unreported.filter(Damage::clusterStillServes);
      reportDue = unreported.map(Damage::at).filter(tracker.reaction()::isDueFor).isPresent();
    }
  }

  private List<Server> clusterOf(Server member) {
    return mesh.running().stream()
        .filter(server -> server.clusterView().key().equals(member.clusterView().key()))
        .toList();
  }

  private long lastUpdateTime(String key) {
    return mesh.running().stream()
        .flatMap(server -> server.nodeNamespace(namespace).stream())
        .flatMap(data -> data.record(key).stream())
        .mapToLong(StoredRecord::at)
        .max()
        .orElse(0);
  }

  /**
   * When a server is killed, the model drops the whole record of an unflushed write, whereas a real
   * server keeps the previous version. Such an account is therefore no longer checked.
   */
  @Override
  public void failed(Server server) {
    if (!server.isRunning() && !tracker.volumesOf(List.of(server)).isEmpty()) {
      long flushed =
          engine.now().toEpochMilli() - server.setting(namespace, "storage-engine.flush-max-ms");
      accounts.values().removeIf(account -> account.updatedAt() > flushed);
    }
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOf(Kinds.CLUSTER)) {
      trackConsent(change);
      statusReports =
          change.after().clusterStatus().problems().stream()
              .anyMatch(problem -> REPORTS.contains(problem.reason().text()));
      if (statusReports || change.isRemoved()) {
        unreported = Optional.empty();
        reportDue = false;
      }
    }
  }

  /** With one replica, a user can accept that a restart loses updates. That needs no report. */
  private void trackConsent(StoreChange change) {
    Optional<String> value = change.after().annotation(DataLossOverride.ANNOTATION);
    if (!value.equals(change.before().annotation(DataLossOverride.ANNOTATION))) {
      List<String> entries = DataLossOverride.entriesIn(value.orElse(""));
      boolean accepts = entries.contains(namespace) || entries.contains(namespace + ":updates");
      acceptedGeneration = accepts ? change.after().generation() : 0;
    } else if (change.after().generation() != acceptedGeneration) {
      acceptedGeneration = 0;
    }
  }

  @Override
  public void ended() {
    unreported
        .filter(_ -> reportDue)
        .ifPresent(
            damage ->
                violations.reportBlocking(
                    this,
                    "a record was overwritten at "
                        + damage.at()
                        + ", but the status had none of "
                        + REPORTS));
  }
}
