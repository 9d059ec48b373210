package io.acko.adapters.simulation.oracle;

import java.util.Optional;

/**
 * An accepted reason why a guarantee was not met. Either the user requested the outcome, or no
 * operator could prevent it on Community Edition. Oracles choose the exemption from the true state
 * of the simulation, and each run counts how often each exemption was used.
 *
 * <p>The table in {@code data-safety.md} has one row for each constant. {@code ExemptionTest} fails
 * if their names or their reports differ.
 */
public enum Exemption {
  /** The user deleted the cluster or a StatefulSet. */
  DELETED_BY_USER,

  /** The user allowed the data loss, followed advice that warns of it, or reused a stale PVC. */
  USER_CONSENT,

  /**
   * A drain evicted the only node before the operator could close the PDB. The node had only just
   * received its first records, or its PVC had only just been deleted.
   */
  ONLY_NODE_EVICTED,

  /**
   * A failure destroyed the last replica, in memory or on a volume. Community Edition also
   * acknowledges a write before it flushes the write to disk.
   */
  ALL_REPLICAS_FAILED("DataAtRisk"),

  /** An isolated node accepted writes, and a node stopped before the cluster had merged them. */
  ISOLATED_NODE_STOPPED("DataAtRisk"),

  /** The other nodes copied the records of a failed node, and exceeded their eviction threshold. */
  EVICTED_AFTER_FAILURE("DataAtRisk"),

  /** One of the three failures above ended before the operator could see it and write a status. */
  FAILURE_NOT_OBSERVED,

  /**
   * Another node failed so shortly before a restart or pod eviction that it was too late to cancel.
   */
  FAILURE_AFTER_LAST_CHECK,

  /**
   * An update destroyed a stored record in a cluster that by design has no minimum size ({@code
   * min-cluster-size}), or whose pods from the Go operator have lost it in a crash.
   */
  NO_MIN_CLUSTER_SIZE("RecordsMayBeOverwritten", Exemption.SAW_IT_SERVE),

  /** An update destroyed a stored record before the operator could adjust the minimum size. */
  MEMBERSHIP_NOT_OBSERVED("RecordsMayBeOverwritten", Exemption.SAW_IT_SERVE),

  /**
   * The network split a cluster that is so small that both sides reached the minimum size. A server
   * cannot distinguish a split from the failure of its peers, which the cluster must survive.
   */
  BOTH_SIDES_SERVED("RecordsMayBeOverwritten"),

  /** Both sides of a split served while the operator was stopped. The servers keep no trace. */
  SPLIT_NOT_OBSERVED,

  /** Enough members were running, but an update used a copy that had missed writes. */
  OLD_COPY_UPDATED,

  /**
   * A server that was cut off from its peers still had its former partition map, and applied an
   * unacknowledged update to its outdated copy. A server applies a write before it replicates it.
   */
  CUT_OFF_SERVER_UPDATED,

  /**
   * The cluster had recovered without a server that kept running, and further members failed. The
   * network then healed before the operator could react, and that server made up the minimum size.
   * The servers count members without checking who they are.
   */
  OUTDATED_SERVER_REJOINED("RecordsMayBeOverwritten", Exemption.SAW_IT_SERVE),

  /** An older write won, because the clock of its server was ahead. */
  CLOCK_SKEW,

  /** A delete that had timed out took effect later, and removed a newer record of its key. */
  DELETE_TIMED_OUT,
  /**
   * A delete missed a copy on a node that was migrating or isolated. Community Edition keeps no
   * marker of a delete (tombstone), so that copy can bring the record back.
   */
  DELETE_MISSED_A_COPY(
      "DeletedRecordsMayHaveReturned",
      "a server rejoins that the operator saw apart from the cluster while it knew of deletes"),

  /**
   * A server loaded deleted records, because its records were not provably surplus, or because the
   * user chose {@code Keep}. {@link SurplusStarts} finds the starts that this does not excuse.
   */
  COLD_START(
      "DeletedRecordsMayHaveReturned",
      "the operator had seen a delete, and `onPlannedRestart` is not `Keep`"),

  /**
   * A server loaded deleted records, because emptying its storage could have lost other records.
   */
  REFILL_ABANDONED("RefillAbandoned"),

  /** A removed pod returned with its PVC, because its records had no other replica. */
  SCALE_DOWN_ROLLED_BACK("ScaleDownRolledBack");

  private static final String SAW_IT_SERVE = "the operator saw the incomplete cluster serve";

  private final String notice;
  private final String condition;

  /** Creates an exemption that the operator need not report. */
  Exemption() {
    this("");
  }

  Exemption(String notice) {
    this(notice, /* condition= */ "");
  }

  Exemption(String notice, String condition) {
    this.notice = notice;
    this.condition = condition;
  }

  /** Returns the reason or condition type with which the operator must report it. */
  public Optional<String> notice() {
    return Optional.of(notice).filter(text -> !text.isEmpty());
  }

  /** Returns when the report is due, as the table says it; empty if it is always due. */
  Optional<String> condition() {
    return Optional.of(condition).filter(text -> !text.isEmpty());
  }
}
