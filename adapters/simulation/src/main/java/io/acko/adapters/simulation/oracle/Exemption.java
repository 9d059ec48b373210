package io.acko.adapters.simulation.oracle;

import java.util.Optional;

/**
 * A departure from a guarantee that the user has asked for, or that no operator could prevent on
 * Community Edition. Oracles choose it from the simulated world, and each run counts its uses.
 */
public enum Exemption {
  /** The user deleted the cluster or a StatefulSet. */
  DELETED_BY_USER,

  /** The user allowed the data loss, or asked to reuse a stale PVC. */
  USER_CONSENT,

  /** A drain evicted the only node, because it could never finish otherwise. */
  ONLY_NODE_EVICTED,

  /** A failure took the last replica, which Community Edition does not flush before it answers. */
  ALL_REPLICAS_FAILED("DataAtRisk"),

  /** A network fault left a node to accept writes alone, and a node stopped before they merged. */
  ISOLATED_NODE_STOPPED("DataAtRisk"),

  /** The records of a failed node took the others past their eviction threshold. */
  EVICTED_AFTER_FAILURE("DataAtRisk"),

  /** One of the three failures above ended before the operator could see it and write a status. */
  FAILURE_NOT_OBSERVED,

  /** Another node failed too shortly before a restart or an eviction for anyone to stop it. */
  FAILURE_AFTER_LAST_CHECK,

  /** An update destroyed a stored record in a cluster that by design has no minimum size. */
  NO_MIN_CLUSTER_SIZE,

  /** An update destroyed a stored record, because the minimum size allows the loss of a rack. */
  RACK_LOSS_TOLERATED,

  /** An update destroyed a stored record before the operator could adjust the minimum size. */
  MEMBERSHIP_NOT_OBSERVED,

  /** Enough members were running, but an update used a copy that had missed writes. */
  OLD_COPY_UPDATED,

  /** An older write won, because the clock of its server was ahead. */
  CLOCK_SKEW,

  /** A delete missed a copy on a node that was migrating or isolated. There are no tombstones. */
  DELETE_MISSED_A_COPY,

  /** A server loaded deleted records after a crash, an eviction or a restart without refill. */
  COLD_START,

  /** A server loaded deleted records, because emptying it could have lost others. */
  REFILL_ABANDONED("RefillAbandoned"),

  /** A removed pod returned with its PVC, because its records had no other replica. */
  SCALE_DOWN_ROLLED_BACK("ScaleDownRolledBack");

  private final String notice;

  /** The user has acted, or is told beforehand by the table in {@code guarantees.md}. */
  Exemption() {
    this("");
  }

  Exemption(String notice) {
    this.notice = notice;
  }

  /** Returns the event reason or condition type with which the operator must report it. */
  Optional<String> notice() {
    return Optional.of(notice).filter(text -> !text.isEmpty());
  }
}
