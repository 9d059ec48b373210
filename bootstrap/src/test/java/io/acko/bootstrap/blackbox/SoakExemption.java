package io.acko.bootstrap.blackbox;

/**
 * A cause for which a deleted record may return, because Community Edition keeps no tombstones.
 * Nothing excuses a lost or reverted write.
 */
enum SoakExemption {
  /** Partitions may have been migrating, and a copy that missed the delete can restore it. */
  DELETE_DURING_CHANGE,
  /** After the delete, a pod restarted on its PVC under {@code onPlannedRestart: Keep}. */
  RESTART_WITH_KEEP,
  /** After the delete, the soak deleted a pod or killed a server, which started on its PVC. */
  RESTART_AFTER_FAULT,
  /** After the delete, a pod was evicted and started on its PVC. */
  RESTART_AFTER_EVICTION,
  /** After the delete, a pod kept its storage because there were no more nodes than replicas. */
  TOO_FEW_NODES_TO_REFILL,
  /** After the delete, a disruption made the operator abandon a refill, and an event said so. */
  REFILL_ABANDONED
}
