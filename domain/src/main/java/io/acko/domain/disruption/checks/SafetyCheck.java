package io.acko.domain.disruption.checks;

import io.acko.domain.capacity.Assessment;
import io.acko.domain.disruption.facts.CapacityFacts;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.failure.Reading;
import io.acko.domain.status.Reason;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * All checks that can block a disruption, in the order in which failures are reported. The comment
 * of each constant states what must be true for the check to pass. The "target" is the pod to be
 * stopped.
 *
 * <p>{@link Invariants} and {@link Scheduling} select the checks for each disruption. A check fails
 * if a value that it needs is unknown.
 */
public enum SafetyCheck {
  /** The status reflects the current generation of the spec. */
  GENERATION_OBSERVED(Reason.GENERATION_NOT_OBSERVED, TimingChecks::generation),
  /** The cluster is neither paused nor being deleted. */
  NOT_PAUSED(Reason.PAUSED, TimingChecks::paused),
  /** A maintenance window is open. Repairs are exempt. */
  IN_MAINTENANCE_WINDOW(Reason.OUTSIDE_MAINTENANCE_WINDOW, TimingChecks::maintenance),
  /**
   * Only one disruption runs in the cluster at a time. A repair is exempt, because the running
   * disruption may need the repair to finish. Instead, a repair requires all other pods to be
   * ready, and counts earlier node losses.
   */
  NO_OTHER_DISRUPTION(Reason.DISRUPTION_IN_PROGRESS, TimingChecks::checkNoOtherDisruption),
  /** The StatefulSet controller has observed the current pod template and replica count. */
  STATEFULSETS_OBSERVED(Reason.STATEFUL_SET_NOT_OBSERVED, PodChecks::checkStatefulSetsObserved),
  /**
   * The pod is not in a loop of restarts that leave it outdated: see {@link IneffectiveRestarts}.
   */
  RESTART_EFFECTIVE(Reason.RESTART_INEFFECTIVE, IneffectiveRestarts::check),
  /** The pod to restart is a member of the cluster. */
  TARGET_READY(Reason.TARGET_POD_NOT_READY, PodChecks::checkTargetReady),
  /**
   * An up-to-date pod is not replaced just because it is unready, since its replacement would be
   * identical. Exceptions are orphans (Aerospike nodes that could not join the cluster), servers
   * without which the cluster has recovered, restarts that the user requests, and pods that must
   * move to a different Kubernetes node.
   */
  TARGET_OUTDATED(Reason.POD_UP_TO_DATE, PodChecks::checkTargetOutdated),
  /**
   * The pod to repair is unhealthy. A healthy member needs a rolling restart with its checks, not a
   * repair.
   */
  TARGET_UNHEALTHY(Reason.POD_HEALTHY, NodeLossChecks::checkTargetUnhealthy),
  /** It is known whether the target's server container is running. */
  STATE_KNOWN(Reason.POD_STATE_UNKNOWN, new WithLastResorts(PodChecks::stateKnown)),
  /** The successor of a broken pod reads the data files that have the last copy of a record. */
  LAST_COPY_KEPT(Reason.RECORDS_ON_BROKEN_POD, new WithLastResorts(PodChecks::checkLastCopyKept)),
  /** An unready pod may hold the last replica, so removing it requires {@code maxIgnorablePods}. */
  UNREADY_POD_IGNORABLE(
      Reason.UNREADY_POD_MAY_HOLD_DATA, new WithLastResorts(PodChecks::checkUnreadyPodIgnorable)),
  /** The server of a lost pod does not respond and is not a member of the cluster. */
  LOST_SERVER_GONE(Reason.LOST_SERVER_STILL_RUNNING, LostPodChecks::checkServerGone),
  /** The replacement of a lost pod gets no volume that the old server may still write to. */
  VOLUMES_EXCLUSIVE(Reason.VOLUME_ON_LOST_NODE, LostPodChecks::checkVolumesExclusive),
  /** The Kubernetes node has been lost for {@code replaceLostPodsAfter}. */
  LOST_LONG_ENOUGH(Reason.WAITING_FOR_LOST_NODE, LostPodChecks::checkLostLongEnough),
  /** Before a broken pod is emptied, the other nodes have a current copy of all its records. */
  OTHERS_HOLD_RECORDS(Reason.REFILL_REFUSED, new WithLastResorts(BrokenPodRefills::check)),
  /** Every other server is ready and not terminating. */
  OTHER_PODS_READY(Reason.POD_NOT_READY, new WithLastResorts(PodChecks::checkOtherPodsReady)),
  /** Pods that were scaled down no longer exist, and no finalizer keeps a force-deleted target. */
  REMOVED_PODS_GONE(Reason.POD_TERMINATING, PodChecks::checkRemovedPodsGone),
  /**
   * If the checks ignore pods that the spec requires, as with {@code maxIgnorablePods}, at least
   * two Aerospike nodes remain to be checked. A single node always looks stable.
   */
  MIN_TWO_NODES(Reason.TOO_FEW_SERVERS, PodChecks::checkMinTwoNodes),
  /** Every Aerospike node responds. */
  NODES_REACHABLE(
      Reason.AEROSPIKE_UNREACHABLE, new WithLastResorts(MembershipChecks::checkReachable)),
  /** Node IDs are unique. Two nodes with the same ID are both excluded from the cluster. */
  NODE_IDS_UNIQUE(Reason.DUPLICATE_NODE_ID, MembershipChecks::ids),
  /** Every node reports the expected cluster size. */
  SIZE(Reason.CLUSTER_SIZE_MISMATCH, MembershipChecks::size),
  /** Every node reports cluster integrity. */
  INTEGRITY(Reason.CLUSTER_INTEGRITY, MembershipChecks::integrity),
  /** Every node is a member of a cluster. */
  MEMBERSHIP(Reason.SERVER_NOT_MEMBER, MembershipChecks::membership),
  /**
   * The rebalance after the last cluster change has run. Until the rebalance, migration counters
   * read 0.
   */
  REBALANCED(Reason.REBALANCE_PENDING, MembershipChecks::rebalanced),
  /** No migrations are pending. */
  NO_MIGRATIONS(Reason.PARTITIONS_MIGRATING, MembershipChecks::migrations),
  /** All nodes report the same cluster key. */
  SAME_CLUSTER_KEY(Reason.CLUSTER_KEY_MISMATCH, MembershipChecks::checkSameKey),
  /** {@code cluster-stable} returns the same cluster key on every node. */
  STABLE(Reason.CLUSTER_UNSTABLE, MembershipChecks::stable),
  /** The cluster key has changed since a node left. Responses with the old key are stale. */
  KEY_CHANGED(Reason.CLUSTER_KEY_UNCHANGED, NodeLossChecks::keyChanged),
  /**
   * Each namespace is complete and configured alike on all nodes, unless a rollout is adding or
   * removing it.
   */
  NAMESPACES_AGREE(Reason.NAMESPACE_MISMATCH, NamespaceHealthChecks::checkConsistent),
  /** No pod would restart with a different replication factor, which would stall migrations. */
  REPLICATION_FACTOR_UNCHANGED(
      Reason.REPLICATION_FACTOR_CHANGES, NamespaceHealthChecks::checkReplicationFactorUnchanged),
  /** The storage of each pod is small enough for Community Edition to start with it. */
  BELOW_DATA_LIMIT(Reason.DATA_LIMIT_PREVENTS_START, new WithLastResorts(DataLimitCheck::check)),

  /** No namespace is in stop-writes, or the disruption adds room. */
  NO_STOP_WRITES(Reason.STOP_WRITES, context -> CapacityChecks.checkNoStopWrites(context)),
  /**
   * A replica of every record remains or returns from a PVC, or the user accepts data loss in that
   * namespace.
   */
  REPLICA_AVAILABLE(
      Reason.LAST_REPLICA, new WithLastResorts(NamespaceHealthChecks::checkReplicaAvailable)),
  /** If a full node has missed writes, the disruption does not discard their only copy. */
  REPLICAS_COMPLETE(Reason.REPLICAS_INCOMPLETE, new WithLastResorts(IncompleteReplicas::check)),
  /** Every node reports the figures that the forecast needs. */
  USAGE_KNOWN(Reason.USAGE_UNKNOWN, ReturningDeletes::checkUsageKnown),
  /** No node evicts records while the pods are away or start, or the user accepts data loss. */
  NO_RECORDS_EVICTED(Reason.CAPACITY_THRESHOLD, CapacityChecks::checkNoRecordsEvicted),
  /** Every namespace is stored on PVCs, or the user accepts data loss in it. */
  DATA_PERSISTED(
      Reason.DATA_NOT_PERSISTED, new WithLastResorts(NamespaceHealthChecks::checkPersisted)),
  /** Every pod stores index definitions and UDFs on the PVC from which its successor reads them. */
  METADATA_PERSISTED(
      Reason.METADATA_NOT_PERSISTED, new WithLastResorts(PodChecks::checkMetadataPersisted)),

  /** The pods that need no restart are Ready with all their containers. */
  UPDATED_PODS_READY(Reason.UPDATED_POD_NOT_READY, PodChecks::checkUpdatedPodsReady),
  /** The user has approved the canary pod, if the spec requires an approval. */
  CANARY_APPROVED(Reason.AWAITING_CANARY_APPROVAL, CanaryRollout::checkApproved),
  /** The cluster has been stable before, so later node losses are known. */
  LOSS_HISTORY_KNOWN(
      Reason.NODE_HISTORY_UNKNOWN, new WithLastResorts(NodeLossChecks::checkHistoryKnown)),
  /** Fewer nodes are lost, including the target, than the replication factor. */
  LOSSES_BELOW_REPLICATION_FACTOR(
      Reason.TOO_MANY_NODES_LOST, new WithLastResorts(NamespaceHealthChecks::checkNodeLosses)),
  /**
   * The number of nodes lost since the cluster was last stable is below the number of replicas that
   * each record had at that time.
   */
  WAS_REPLICATED(
      Reason.RECORDS_ON_LOST_NODE, new WithLastResorts(LostPodChecks::checkWasReplicated)),
  /** A target that formed a separate cluster holds no data that a restart would lose. */
  ISOLATED_NODE_EMPTY(
      Reason.ISOLATED_NODE_HAS_DATA, new WithLastResorts(NodeLossChecks::checkIsolatedNodeEmpty)),
  /** Enough nodes remain for the replication factor and {@code min-cluster-size}. */
  ENOUGH_NODES(Reason.INSUFFICIENT_NODES, NamespaceHealthChecks::checkEnoughNodes),
  /**
   * The remaining nodes have got the lower {@code min-cluster-size} that they need to keep serving.
   */
  MINIMUM_LOWERED(Reason.MIN_CLUSTER_SIZE_NOT_LOWERED, MembershipChecks::checkMinimumLowered),
  /** No node stops writes while the pods are away or when they start. */
  ENOUGH_CAPACITY(Reason.INSUFFICIENT_CAPACITY, CapacityChecks::checkCapacity),
  /**
   * If the forecast relies on the other nodes not copying the target's records, every pod has the
   * annotation that pauses migrations while the target is away.
   */
  HOLD_PREPARED(Reason.HOLD_NOT_PREPARED, CapacityChecks::checkHoldPrepared),
  /**
   * No pod with known deletes keeps its storage for lack of room, unless the user has chosen a
   * refill or accepts that deleted records return.
   */
  DELETES_KEPT(Reason.DELETED_RECORDS_WOULD_RETURN, new WithLastResorts(ReturningDeletes::check)),
  /** No pod keeps its storage for a doubt about a delete that its agent has failed to refute. */
  NO_LASTING_DOUBT(
      Reason.DELETED_RECORDS_WOULD_RETURN,
      new WithLastResorts(OpenDoubts::checkLastingKeepsStorage)),
  /** No storage is discarded while its agent has such a doubt. */
  DOUBTED_STORAGE_KEPT(
      Reason.REPLICAS_INCOMPLETE, new WithLastResorts(OpenDoubts::checkLastingLosesStorage)),
  /** No agent of a target is still examining a delete that has timed out. */
  NO_RECENT_DOUBT(Reason.DELETE_IN_DOUBT, OpenDoubts::checkRecent),
  /** Record counts are known, so that they can be compared after the scale-down. */
  RECORDS_COUNTED(Reason.RECORD_COUNT_UNKNOWN, NamespaceHealthChecks::checkRecordCountsKnown),
  /** No bulk load leaves it unknown whether {@link #REPLICAS_COMPLETE} holds. */
  REPLICAS_COUNTED(Reason.RECORD_COUNT_UNKNOWN, IncompleteReplicas::checkCounted),
  /**
   * No backup or restore is running, unless it has passed its deadline. This check is last, so its
   * reason is reported only if nothing else blocks. While the status reports that reason, new
   * backups wait so that the disruption can go first. They should not wait for a disruption that
   * cannot start anyway.
   */
  NO_BACKUP_RUNNING(Reason.BACKUP_IN_PROGRESS, BackupChecks::checkNoneRunning);

  /** A check whose failures can offer last resorts. The other checks return only messages. */
  private record WithLastResorts(Function<SafetyContext, List<Obstacle>> obstacles) {}

  private final Reason reason;

  // A reference to a static method has no state.
  @SuppressWarnings("ImmutableEnumChecker")
  private final BiFunction<SafetyContext, Reading<List<Assessment>>, List<Obstacle>> blockers;

  private final boolean needsForecast;

  SafetyCheck(Reason reason, Function<SafetyContext, List<String>> messages) {
    this(reason, new WithLastResorts(messages.andThen(Obstacle::ofEach)));
  }

  SafetyCheck(Reason reason, WithLastResorts check) {
    this.reason = reason;
    this.blockers = (context, _) -> check.obstacles().apply(context);
    this.needsForecast = false;
  }

  SafetyCheck(
      Reason reason,
      BiFunction<SafetyContext, Reading<List<Assessment>>, List<Obstacle>> blockers) {
    this.reason = reason;
    this.blockers = blockers;
    this.needsForecast = true;
  }

  /** Returns the reason of the problem that reports a failure of this check. */
  public Reason reason() {
    return reason;
  }

  /**
   * Runs the checks, and returns the obstacles of each check in the order of the constants. The
   * checks share one forecast, because a forecast takes longer to compute than all the checks.
   */
  static Map<SafetyCheck, List<Obstacle>> runAll(Set<SafetyCheck> checks, SafetyContext context) {
    Reading<List<Assessment>> forecast =
        forecast(context, checks.stream().anyMatch(check -> check.needsForecast));
    Map<SafetyCheck, List<Obstacle>> obstacles = new EnumMap<>(SafetyCheck.class);
    checks.forEach(check -> obstacles.put(check, check.failures(context, forecast)));
    return obstacles;
  }

  List<Obstacle> run(SafetyContext context) {
    return failures(context, forecast(context, needsForecast));
  }

  private List<Obstacle> failures(SafetyContext context, Reading<List<Assessment>> forecast) {
    return blockers.apply(context, forecast);
  }

  private static Reading<List<Assessment>> forecast(SafetyContext context, boolean isNeeded) {
    return isNeeded
        ? CapacityFacts.of(context).map(CapacityFacts::ofEffect)
        : new Reading.Unknown<>("no forecast was made");
  }
}
