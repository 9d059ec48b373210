package io.acko.domain.disruption;

import io.acko.domain.status.DisruptionType;

/** The situation that determines which safety checks apply. */
enum SafetyCheckProfile {
  /** No disruption is requested; only checks whether the cluster is stable. */
  STABILITY,

  /** Restarts ready pods. */
  RESTART,
  /**
   * Restarts a ready pod to resume stalled migrations. The cluster cannot become stable, but it is
   * known to hold all data of its last stable state.
   */
  RESTART_STALLED_CLUSTER,
  /**
   * Replaces an unready pod whose server may be running, or whose PVCs or emptyDir data are deleted
   * with it.
   */
  REPLACE_UNREADY_POD,
  /**
   * Replaces a pod whose server is down, is an orphan, or cannot have accepted a write because the
   * cluster never formed. Nothing that serves clients is stopped, so cluster health is not
   * required.
   */
  REPLACE_DEAD_POD,
  /** Replaces a pod whose Kubernetes node is lost, without confirmation that its server ended. */
  REPLACE_LOST_POD,
  /** Removes a pod permanently. */
  SCALE_DOWN,
  /** Removes a pod that holds no data: it never joined, or is down and has no persistent volume. */
  SCALE_DOWN_NEVER_JOINED,
  /** Stops all pods together and keeps their data. */
  HIBERNATE,
  /**
   * Stops all pods of a cluster that never held data or whose data may all be lost. Cluster health
   * is not required.
   */
  HIBERNATE_UNCHECKED,
  /** A drain evicts pods of a cluster that is known to be stable. */
  EVICTION;

  static SafetyCheckProfile of(DisruptionRequest request, SafetyContext context) {
    return switch (request.type()) {
      case DisruptionType.Restart _ ->
          StalledMigrations.isStalledWithAllReplicas(context) ? RESTART_STALLED_CLUSTER : RESTART;
      case DisruptionType.Repair repair when repair.replacesLostPod() -> REPLACE_LOST_POD;
      case DisruptionType.Repair _ ->
          isDead(request.pod(), context) ? REPLACE_DEAD_POD : REPLACE_UNREADY_POD;
      case DisruptionType.Hibernation _ ->
          context.neverFormed() || context.allowsTotalDataLoss() ? HIBERNATE_UNCHECKED : HIBERNATE;
      case DisruptionType.ScaleDown _ ->
          context.holdsNoData(request.pod()) ? SCALE_DOWN_NEVER_JOINED : SCALE_DOWN;
    };
  }

  private static boolean isDead(String pod, SafetyContext context) {
    return (context.neverFormed()
            && (!context.mayHoldRecords(pod) || context.allowsTotalDataLoss()))
        || OrphanNodes.isOrphan(context.observed(), pod)
        || (context.pod(pod).filter(one -> one.server().isKnownToBeDown()).isPresent()
            && !context.hasLostVolume(pod)
            && PodChecks.checkNoEphemeralData(context).isEmpty());
  }
}
