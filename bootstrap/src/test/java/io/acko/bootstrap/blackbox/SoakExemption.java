package io.acko.bootstrap.blackbox;

import io.acko.adapters.simulation.oracle.Exemption;

/**
 * A cause for which a deleted record may return, because Community Edition keeps no tombstones.
 * Nothing excuses a lost or reverted write.
 */
enum SoakExemption {
  /** Partitions may have been migrating, and a copy that missed the delete can restore it. */
  DELETE_DURING_CHANGE(Exemption.DELETE_MISSED_A_COPY),
  /** After the delete, a pod restarted on its PVC under {@code onPlannedRestart: Keep}. */
  RESTART_WITH_KEEP(Exemption.COLD_START),
  /** After the delete, a pod kept its storage, and the status reported that. */
  REPORTED_COLD_START(Exemption.COLD_START);

  private final Exemption row;

  SoakExemption(Exemption row) {
    this.row = row;
  }

  /** Returns the row of the table of guarantees that allows this cause. */
  Exemption row() {
    return row;
  }
}
