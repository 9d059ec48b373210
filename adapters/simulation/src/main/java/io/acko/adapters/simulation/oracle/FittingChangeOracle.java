package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.data.BulkRecords;
import io.acko.adapters.simulation.aerospike.data.NodeId;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import io.acko.adapters.simulation.aerospike.server.WriteBlocks;
import io.acko.adapters.simulation.oracle.Sizing.Setting;
import io.acko.domain.status.Reason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Checks the operator's decisions about capacity:
 *
 * <ul>
 *   <li>If the servers have room for a change, the change finishes without help from the user.
 *   <li>Any other change finishes once the user follows the advice in the status.
 *   <li>Migrations are held (paused) only if there is little room and the spec allows holds.
 * </ul>
 *
 * <p>The oracle uses the true placement and number of the records, and shares no code with the
 * operator's forecast.
 */
public final class FittingChangeOracle implements Oracle, MeshListener {
  /** The reasons with which a change waits for room. */
  public static final List<Reason> WAITS =
      List.of(Reason.INSUFFICIENT_CAPACITY, Reason.CAPACITY_THRESHOLD, Reason.SPEC_WOULD_LOSE_DATA);

  private static final List<String> WAIT_EVENTS =
      List.of("RollingRestartDeferred", "ScaleDownDeferred");
  private static final List<Reason> WARNINGS =
      List.of(Reason.NEARLY_FULL, Reason.INDEXES_NEARLY_FULL, Reason.NO_ROOM_FOR_NODE_LOSS);

  /** The operator may refuse a change that comes this close to a limit, in percentage points. */
  private static final int MARGIN = 5;

  /**
   * A capacity warning is justified if, after the loss of a node, the usage of the other nodes
   * would reach this fraction of a limit.
   */
  private static final double TIGHT = 0.75;

  private final Mesh mesh;
  private final BooleanSupplier allowsHolds;
  private final NoFalseAlarmOracle alarms;
  private final OracleViolations violations;
  private boolean fits;

  /** Whether the sizing before or during the change was {@link #TIGHT}, which justifies a hold. */
  private boolean tightDuringChange;

  private Optional<Sizing> applied = Optional.empty();

  /** The usage of the fullest node and its limit, both in percent. A limit of 0 is disabled. */
  private record Level(double used, double limit) {
    boolean hasRoom() {
      return limit == 0 || used + MARGIN < limit;
    }

    boolean isNoWorseThan(Level other) {
      return other.limit > 0 && limit >= other.limit && used <= other.used;
    }
  }

  public FittingChangeOracle(
      Mesh mesh,
      BooleanSupplier allowsHolds,
      NoFalseAlarmOracle alarms,
      OracleViolations violations) {
    this.allowsHolds = allowsHolds;
    this.mesh = mesh;
    this.alarms = alarms;
    this.violations = violations;
  }

  /** Records the sizing of the spec, and allows the warnings that this sizing justifies. */
  public void applied(Sizing sizing) {
    applied = Optional.of(sizing);
    // Until the servers have counted their records, any record may have a TTL.
    tightDuringChange |= isTight(sizing, /* evicts= */ true);
    expectChoiceIfTight();
    if (isTight(sizing, mesh.bulk().hasTtls())) {
      WARNINGS.forEach(reason -> alarms.expect(reason.text()));
      alarms.expect("CapacityLow");
    }
    if (mesh.bulk().dead() > 0) {
      alarms.expect(Reason.RECORDS_EVICTED.text());
    }
  }

  /** The clients delete records, and a pod cannot start empty if its copies do not fit. */
  private void expectChoiceIfTight() {
    if (tightDuringChange) {
      alarms.expect(Reason.DELETED_RECORDS_WOULD_RETURN.text());
    }
  }

  private boolean isTight(Sizing sizing, boolean evicts) {
    BulkRecords bulk = mesh.bulk();
    double share = Math.min(1, sizing.replicas() / (sizing.pods() - 1.0));
    double records = share * BulkRecords.PARTITIONS * (bulk.live() + bulk.dead());
    return levels(sizing, records, evicts).stream()
        .anyMatch(level -> level.limit > 0 && level.used >= TIGHT * level.limit);
  }

  @Override
  public void reconfigured(Server server, String parameter) {
    if (!server.holdsMigrations()) {
      return;
    }
    if (!allowsHolds.getAsBoolean()) {
      violations.reportBlocking(
          this, "node " + server + " holds migrations, which the spec forbids");
    } else if (!tightDuringChange) {
      violations.reportNonBlocking(
          this, "node " + server + " holds migrations although the copy fits");
    }
  }

  /**
   * Call this before a stable cluster is changed. Calculates whether the change fits, and allows
   * the operator to report a wait if it does not.
   */
  public void begin(Sizing before, Sizing after, boolean restarts) {
    fits = fits(before, after, restarts ? 1 : 0);
    tightDuringChange = isTight(before, /* evicts= */ true);
    expectChoiceIfTight();
    if (!fits) {
      WAITS.forEach(reason -> alarms.expect(reason.text()));
      WAIT_EVENTS.forEach(alarms::expect);
    }
  }

  /** Returns whether the stable cluster has too little room for the eviction of this many pods. */
  public boolean lacksRoomForDrain(int pods) {
    if (applied.isEmpty() || mesh.running().size() != applied.get().pods()) {
      return false;
    }
    return !fits(applied.get(), applied.get(), pods);
  }

  /** Called when the change does not go on without the user. */
  public void needsPerson(String message) {
    if (fits) {
      violations.reportNonBlocking(this, "a change that fits waits for a person: " + message);
    }
  }

  /** Called when the idle cluster refuses drains. */
  public void drainsRefused(String message) {
    if (!lacksRoomForDrain(1)) {
      violations.reportNonBlocking(this, "a drain that fits is refused: " + message);
    }
  }

  /** Called when the change still waits after the user has followed the advice. */
  public void adviceFailed(String message) {
    violations.reportBlocking(this, "the advice did not let the change finish: " + message);
  }

  /**
   * Returns whether the servers have room for the change.
   *
   * @param podsAway how many pods are down at once; 0 if the change restarts no pod
   */
  private boolean fits(Sizing before, Sizing after, int podsAway) {
    boolean restarts = podsAway > 0;
    BulkRecords bulk = mesh.bulk();
    // The IDs rise with the ordinals, and a scale-down removes the highest ordinal.
    List<NodeId> nodes = mesh.running().stream().map(Server::id).sorted().toList();
    List<NodeId> staying = nodes.stream().limit(after.pods()).toList();
    boolean evicts =
        bulk.hasTtls()
            || ((stopsCounting(nodes, before) || (restarts && stopsCounting(staying, after)))
                && lacksHistogram(fullest(staying, after) != fullest(nodes, before), restarts));
    List<Level> present = levels(before, fullest(nodes, before) * bulk.live(), evicts);
    boolean startsServers = restarts || after.pods() > before.pods();
    long perPartition = bulk.live() + (startsServers ? bulk.dead() : 0);
    if (!restarts) {
      return hasRoom(levels(after, fullest(staying, after) * perPartition, evicts), present);
    }
    // A server that starts would repeat the last eviction, however much room it has.
    if (mesh.running().getFirst().evictionCutoff("test") > 0) {
      return false;
    }
    boolean held = podsAway == 1 && allowsHolds.getAsBoolean();
    for (int first = 0; first < staying.size(); first++) {
      List<NodeId> others = new ArrayList<>(staying);
      Collections.rotate(others, first);
      others.subList(0, podsAway).clear();
      double copied = fullest(others, after) * perPartition;
      double records = held ? fullest(staying, after) * perPartition : copied;
      if (!hasRoom(levels(before, records, copied, evicts), present)
          || !hasRoom(levels(after, records, copied, evicts), present)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether the fullest server has reached an eviction threshold. Such a server no longer
   * counts how many of its records have no TTL (server 8.1.2). Only a TTL histogram can then prove
   * that a change evicts no records.
   */
  private boolean stopsCounting(List<NodeId> nodes, Sizing sizing) {
    double records = fullest(nodes, sizing) * mesh.bulk().live();
    List<Level> thresholds = new ArrayList<>(levels(sizing, records, /* evicts= */ true));
    thresholds.removeAll(levels(sizing, records, /* evicts= */ false));
    return thresholds.stream().anyMatch(level -> level.used >= level.limit);
  }

  /**
   * Returns whether a server may lack a current TTL histogram. A histogram becomes outdated when
   * the server's share of the records changes. A server that starts empty builds no histogram.
   */
  private boolean lacksHistogram(boolean changesShare, boolean restarts) {
    boolean inMemory = mesh.running().getFirst().setting("test", "storage-engine.filesize") == 0;
    return (restarts && (inMemory || changesShare))
        || !mesh.running().stream()
            .allMatch(server -> server.namespaces().getFirst().hasCurrentTtlHistogram());
  }

  private static boolean hasRoom(List<Level> levels, List<Level> present) {
    for (int i = 0; i < levels.size(); i++) {
      if (!levels.get(i).hasRoom() && !levels.get(i).isNoWorseThan(present.get(i))) {
        return false;
      }
    }
    return true;
  }

  /** Returns how many partitions the fullest node holds. */
  private double fullest(List<NodeId> nodes, Sizing sizing) {
    return Collections.max(mesh.bulk().partitions(nodes, sizing.replicas()).values());
  }

  private List<Level> levels(Sizing sizing, double records, boolean evicts) {
    return levels(sizing, records, records, evicts);
  }

  /**
   * Returns the usage for each limit. The migrations that follow a hold may stop writes, but must
   * not evict records. Only the eviction thresholds therefore use {@code recordsAfterHold}.
   */
  private List<Level> levels(
      Sizing sizing, double records, double recordsAfterHold, boolean evicts) {
    double percentPerRecord =
        100.0 * mesh.running().getFirst().recordBytes() / sizing.get(Setting.STORAGE_BYTES);
    double data = records * percentPerRecord;
    long dead =
        mesh.running().stream()
            .mapToLong(server -> server.namespaces().getFirst().bulk().dead())
            .max()
            .orElse(0);
    long budget = sizing.get(Setting.INDEX_BUDGET_BYTES);
    double indexPercentPerRecord =
        budget == 0 ? 0 : 100.0 * StorageUsage.INDEX_ENTRY_BYTES / budget;

    return List.of(
        new Level(data, (double) sizing.get(Setting.STOP_WRITES_PERCENT)),
        new Level(
            data + dead * percentPerRecord,
            (100 - sizing.get(Setting.AVAILABLE_PERCENT)) * blockFill()),
        new Level(records * indexPercentPerRecord, 100),
        new Level(
            recordsAfterHold * percentPerRecord,
            evicts ? (double) sizing.get(Setting.EVICT_PERCENT) : 0),
        new Level(
            recordsAfterHold * indexPercentPerRecord,
            evicts ? (double) sizing.get(Setting.EVICT_INDEXES_PERCENT) : 0));
  }

  /**
   * Returns the fraction of the occupied blocks that holds live data. If clients have fragmented
   * the current records, they will also fragment the records that arrive. A change fits only if
   * there is room for that fragmentation.
   */
  private double blockFill() {
    WriteBlocks blocks = WriteBlocks.of(mesh.running().getFirst(), "test");
    boolean fragmented =
        mesh.running().stream()
            .anyMatch(server -> server.namespaces().getFirst().overwritten() > 0);
    return blocks.recordBytes()
        / (fragmented ? blocks.perOverwrittenRecord() : blocks.perFreshRecord());
  }
}
