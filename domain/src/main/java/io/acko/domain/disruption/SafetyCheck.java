package io.acko.domain.disruption;

import java.util.List;
import java.util.function.Function;

/**
 * The comparisons that {@link Invariants} and {@link Scheduling} require, in reporting order. A
 * check fails if a value that it needs is unknown.
 */
public enum SafetyCheck {
  /** The status reflects the current generation of the spec. */
  GENERATION_OBSERVED("GenerationNotObserved", TimingChecks::generation),
  /** The cluster is neither paused nor being deleted. */
  NOT_PAUSED("Paused", Scheduling::paused),
  /** A maintenance window is open. Repairs are exempt. */
  IN_MAINTENANCE_WINDOW("OutsideMaintenanceWindow", Scheduling::maintenance),
  /**
   * Only one disruption runs in the cluster at a time. A repair is exempt, because the running
   * disruption may depend on it; it requires all other pods to be ready and counts earlier node
   * losses instead.
   */
  NO_OTHER_DISRUPTION("DisruptionInProgress", TimingChecks::checkNoOtherDisruption),
  /** The StatefulSet controller has observed the current pod template and replica count. */
  STATEFULSETS_OBSERVED("StatefulSetNotObserved", PodChecks::checkStatefulSetsObserved),
  /** The pod has not already been restarted for the current revision without effect. */
  RESTART_EFFECTIVE("RestartIneffective", IneffectiveRestarts::check),
  /** The pod to restart is a member of the cluster. */
  TARGET_READY("TargetPodNotReady", PodChecks::checkTargetReady),
  /**
   * An up-to-date pod is not replaced just because it is unready, since its replacement would be
   * identical. Exceptions are orphans, restarts that the user requests, and pods that must move to
   * a different Kubernetes node.
   */
  TARGET_OUTDATED("PodUpToDate", PodChecks::checkTargetOutdated),
  /** A healthy member needs a rolling restart with its checks, not a repair. */
  TARGET_UNHEALTHY("PodHealthy", NodeLossChecks::checkTargetUnhealthy),
  /** It is known whether the target's server container is running. */
  STATE_KNOWN("PodStateUnknown", PodChecks::stateKnown),
  /** No emptyDir volume of the target holds data. */
  NO_EPHEMERAL_DATA("EphemeralData", PodChecks::checkNoEphemeralData),
  /** An unready pod may hold the last replica, so removing it requires {@code maxIgnorablePods}. */
  UNREADY_POD_IGNORABLE("UnreadyPodMayHoldData", PodChecks::checkUnreadyPodIgnorable),
  /** The server of a lost pod does not respond and is not a member of the cluster. */
  LOST_SERVER_GONE("LostServerStillRunning", LostPodChecks::checkServerGone),
  /** The replacement of a lost pod gets no volume that the old server may still write to. */
  VOLUMES_EXCLUSIVE("VolumeOnLostNode", LostPodChecks::checkVolumesExclusive),
  /** The Kubernetes node has been lost for {@code replaceLostPodsAfter}. */
  LOST_LONG_ENOUGH("WaitingForLostNode", LostPodChecks::checkLostLongEnough),
  /** Every other server is ready and not terminating. */
  OTHER_PODS_READY("PodNotReady", PodChecks::checkOtherPodsReady),
  /** Pods that were scaled down no longer exist, and no finalizer keeps a force-deleted target. */
  REMOVED_PODS_GONE("PodTerminating", PodChecks::checkRemovedPodsGone),
  /** If pods are ignored, at least two nodes remain, because a single node always looks stable. */
  MIN_TWO_NODES("TooFewServers", PodChecks::checkMinTwoNodes),
  /** Every Aerospike node responds. */
  NODES_REACHABLE("AerospikeUnreachable", MembershipChecks::checkReachable),
  /** Node IDs are unique. Two nodes with the same ID are both excluded from the cluster. */
  NODE_IDS_UNIQUE("DuplicateNodeId", MembershipChecks::ids),
  /** Every node reports the expected cluster size. */
  SIZE("ClusterSizeMismatch", MembershipChecks::size),
  /** Every node reports cluster integrity. */
  INTEGRITY("ClusterIntegrity", MembershipChecks::integrity),
  /** Every node is a member of a cluster. */
  MEMBERSHIP("ServerNotMember", MembershipChecks::membership),
  /** The rebalance after the last cluster change has run. Before it, migration counters read 0. */
  REBALANCED("RebalancePending", MembershipChecks::rebalanced),
  /** No migrations are pending. */
  NO_MIGRATIONS("PartitionsMigrating", MembershipChecks::migrations),
  /** All nodes report the same cluster key. */
  SAME_CLUSTER_KEY("ClusterKeyMismatch", MembershipChecks::checkSameKey),
  /** {@code cluster-stable} returns that key on every node. */
  STABLE("ClusterUnstable", MembershipChecks::stable),
  /** The cluster key has changed since a node left. Responses with the old key are stale. */
  KEY_CHANGED("ClusterKeyUnchanged", NodeLossChecks::keyChanged),
  /**
   * Each namespace is complete and configured alike on all nodes, unless a rollout is adding or
   * removing it.
   */
  NAMESPACES_AGREE("NamespaceMismatch", NamespaceHealthChecks::checkConsistent),
  /** No pod would restart with a different replication factor, which would stall migrations. */
  REPLICATION_FACTOR_UNCHANGED(
      "ReplicationFactorChanges", NamespaceHealthChecks::checkReplicationFactorUnchanged),
  /** No namespace is in stop-writes, or the disruption adds room. */
  NO_STOP_WRITES("StopWrites", StopWritesCheck::check),
  /** Clock skew is below the stop-writes limit. */
  NO_CLOCK_SKEW("ClockSkew", MembershipChecks::clocks),
  /**
   * A replica of every record remains or returns from a PVC, or the user accepts data loss in that
   * namespace.
   */
  REPLICA_AVAILABLE("LastReplica", NamespaceHealthChecks::checkReplicaAvailable),
  /** No write that a replica without free blocks has rejected would be lost. */
  REPLICAS_COMPLETE("ReplicasIncomplete", IncompleteReplicas::check),
  /** The other nodes stay below their eviction thresholds, or the user accepts data loss. */
  BELOW_EVICTION_THRESHOLDS("CapacityThreshold", CapacityChecks::checkEvictionThresholds),
  /** Every namespace is stored on PVCs, or the user accepts data loss in it. */
  DATA_PERSISTED("DataNotPersisted", NamespaceHealthChecks::checkPersisted),
  /** Every pod stores index definitions and UDFs on the PVC from which its successor reads them. */
  METADATA_PERSISTED("MetadataNotPersisted", PodChecks::checkMetadataPersisted),
  /** Every StatefulSet can start all its pods together, as a resume requires. */
  RESUMABLE("ResumeNotPossible", OrderedPodCreation::checkResumable),

  /** The pods that need no restart are Ready with all their containers. */
  UPDATED_PODS_READY("UpdatedPodNotReady", PodChecks::checkUpdatedPodsReady),
  /** The user has approved the canary pod, if one is required. */
  CANARY_APPROVED("AwaitingCanaryApproval", CanaryRollout::checkApproved),
  /** The cluster has been stable before, so later node losses are known. */
  LOSS_HISTORY_KNOWN("NodeHistoryUnknown", NodeLossChecks::checkHistoryKnown),
  /** Fewer nodes are lost, including the target, than the replication factor. */
  LOSSES_BELOW_REPLICATION_FACTOR("TooManyNodesLost", NamespaceHealthChecks::checkNodeLosses),
  /** The last stable cluster had more replicas than nodes were lost since. */
  WAS_REPLICATED("RecordsOnLostNode", LostPodChecks::checkWasReplicated),
  /** A target that formed a separate cluster holds no data that a restart would lose. */
  ISOLATED_NODE_EMPTY("IsolatedNodeHasData", SplitBrainNodes::checkIsolatedNodeEmpty),
  /** Enough nodes remain for the replication factor and {@code min-cluster-size}. */
  ENOUGH_NODES("InsufficientNodes", NamespaceHealthChecks::checkEnoughNodes),
  /** The remaining nodes have capacity for the data of the removed node. */
  ENOUGH_CAPACITY("InsufficientCapacity", CapacityChecks::checkCapacity),
  /** Record counts are known, so that they can be compared after the scale-down. */
  RECORDS_COUNTED("RecordCountUnknown", NamespaceHealthChecks::checkRecordCountsKnown),
  /**
   * No backup or restore is running, unless it has passed its deadline. This check is last, so that
   * its reason is reported, and delays further backups, only if nothing else blocks.
   */
  NO_BACKUP_RUNNING("BackupInProgress", BackupChecks::checkNoneRunning);

  private final String reason;

  // A reference to a static method has no state.
  @SuppressWarnings("ImmutableEnumChecker")
  private final Function<SafetyContext, List<String>> blockers;

  SafetyCheck(String reason, Function<SafetyContext, List<String>> blockers) {
    this.reason = reason;
    this.blockers = blockers;
  }

  /** Returns the reason of the condition that reports a failure of this check. */
  public String reason() {
    return reason;
  }

  /**
   * Returns whether a wait with this reason needs no help: it ends by a known time, or delays no
   * change of the spec.
   */
  public static boolean isExpectedWait(String reason) {
    return reason.equals(IN_MAINTENANCE_WINDOW.reason)
        || reason.equals(NO_BACKUP_RUNNING.reason)
        || reason.equals(EvictionChecks.REASON);
  }

  List<FailedSafetyCheck> run(SafetyContext context) {
    return blockers.apply(context).stream().map(text -> new FailedSafetyCheck(this, text)).toList();
  }
}
