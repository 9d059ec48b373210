package io.acko.domain.disruption;

import java.util.List;
import java.util.function.Function;

/**
 * Every rule of the gate, in the order in which they are told.
 *
 * <p>Each finds what speaks against a disruption, and finds something wherever it does not know.
 */
public enum SafetyCheck {
  /** What was decided on is what the user wants now, and the status says so. */
  GENERATION_OBSERVED(
      "GenerationNotObserved", TimingChecks::generation, CheckGroup.EVERY_DISRUPTION),
  /** Nobody works on the cluster by hand. */
  NOT_PAUSED("Paused", TimingChecks::paused, CheckGroup.EVERY_DISRUPTION),
  /** The user lets serving pods be taken at this time; broken ones are no matter of time. */
  MAINTENANCE_TIME("OutsideMaintenanceWindow", TimingChecks::maintenance, CheckGroup.PLANNED),
  /**
   * One disruption at a time in the whole cluster. A repair does not wait for another to end, which
   * may need it: it asks that all others serve, and counts who left before.
   */
  ALONE("DisruptionInProgress", TimingChecks::alone, CheckGroup.EXCLUSIVE),
  /** It is known of what a pod would be made, and how many there are to be. */
  SETS_SETTLED("StatefulSetNotObserved", PodChecks::sets, CheckGroup.EVERY_DISRUPTION),
  /** Who is to be restarted is one of the cluster. */
  SUBJECT_SERVES("TargetPodNotReady", PodChecks::subjectServes, CheckGroup.ROLLING_RESTART),
  /**
   * A pod that is as wanted is never replaced for not being ready, since the next would be as it
   * is, unless a person asks for it, or it is where the next would not be.
   */
  SUPERSEDED("PodUpToDate", PodChecks::superseded, CheckGroup.POD_REPLACEMENT),
  /** What serves as one of the cluster is restarted, under the rules for that, and not repaired. */
  SUBJECT_BROKEN("PodHealthy", NodeLossChecks::broken, CheckGroup.POD_REPLACEMENT),
  /** A pod of which nobody can tell whether its server runs is left alone. */
  STATE_KNOWN("PodStateUnknown", PodChecks::stateKnown, CheckGroup.TARGET_MAY_BE_UNREADY),
  /** No directory that dies with the pod holds records. */
  NOTHING_DIES_WITH_THE_POD(
      "EphemeralData", PodChecks::nothingDies, CheckGroup.DEAD_POD_REPLACEMENT),
  /** A broken pod may hold the last copy of a record, so the user has a say in its leaving. */
  BROKEN_LEAVES_BY_CONSENT("UnreadyPodMayHoldData", PodChecks::brokenLeaves, CheckGroup.SCALE_DOWN),
  /** Every other server is ready, and none is about to go. */
  OTHERS_SERVE("PodNotReady", PodChecks::others, CheckGroup.CLUSTER_HEALTH),
  /** Who was told to go has gone. */
  NOBODY_LEFT_OVER("PodTerminating", PodChecks::leftOver, CheckGroup.CLUSTER_HEALTH),
  /** With pods left out of account, one server alone proves nothing. */
  TWO_REMAIN("TooFewServers", PodChecks::twoRemain, CheckGroup.MEMBER_COUNT),
  /** Every server answers. */
  SERVERS_ANSWER("AerospikeUnreachable", MembershipChecks::answers, CheckGroup.CLUSTER_HEALTH),
  /** No two servers have one id: both would be left out of the cluster. */
  IDS_DIFFER("DuplicateNodeId", MembershipChecks::ids, CheckGroup.CLUSTER_HEALTH),
  /** All see a cluster of the expected size. */
  SIZE("ClusterSizeMismatch", MembershipChecks::size, CheckGroup.CLUSTER_HEALTH),
  /** No server knows of members that are gone. */
  INTEGRITY("ClusterIntegrity", MembershipChecks::integrity, CheckGroup.CLUSTER_HEALTH),
  /** Every server belongs to a cluster. */
  MEMBERSHIP("ServerNotMember", MembershipChecks::membership, CheckGroup.CLUSTER_HEALTH),
  /** The rebalance after the last change is decided on: before it, counters read 0. */
  REBALANCED("RebalancePending", MembershipChecks::rebalanced, CheckGroup.CLUSTER_SETTLED),
  /** No partition waits for its records. */
  NOTHING_MIGRATES("PartitionsMigrating", MembershipChecks::migrations, CheckGroup.CLUSTER_HEALTH),
  /** All mean the same cluster. */
  ONE_KEY("ClusterKeyMismatch", MembershipChecks::oneKey, CheckGroup.CLUSTER_HEALTH),
  /** All call that cluster stable. */
  STABLE("ClusterUnstable", MembershipChecks::stable, CheckGroup.CLUSTER_SETTLED),
  /** Who left has been noticed: an answer from before proves nothing. */
  KEY_CHANGED("ClusterKeyUnchanged", NodeLossChecks::keyChanged, CheckGroup.CLUSTER_HEALTH),
  /** Every namespace is alike and whole, and on every server unless a roll adds or removes it. */
  NAMESPACES_AGREE("NamespaceMismatch", NamespaceHealthChecks::agree, CheckGroup.CLUSTER_HEALTH),
  /** No server comes back with another replication factor: unequal ones freeze a cluster. */
  FACTORS_KEPT(
      "ReplicationFactorChanges", NamespaceHealthChecks::factorsKept, CheckGroup.POD_RECREATION),
  /** No server refuses writes. */
  WRITES_GO_ON("StopWrites", NamespaceHealthChecks::writes, CheckGroup.PLANNED),
  /** Clocks are near enough to each other. */
  CLOCKS_AGREE("ClockSkew", MembershipChecks::clocks, CheckGroup.PLANNED),
  /** Every record keeps a copy, or its user has consented by name. */
  COPIES_REMAIN("LastReplica", NamespaceHealthChecks::copies, CheckGroup.PLANNED),
  /** No record lives in the servers alone, or its user has consented by name. */
  RECORDS_KEPT("DataNotPersisted", NamespaceHealthChecks::forgetful, CheckGroup.HIBERNATION),

  /** The user has seen the first pod of a roll, and lets it go on. */
  CANARY_RELEASED("AwaitingCanaryApproval", CanaryRollout::held, CheckGroup.ROLLING_RESTART),
  /** It is known who left before. */
  PAST_KNOWN("NodeHistoryUnknown", NodeLossChecks::known, CheckGroup.UNREADY_POD_REPLACEMENT),
  /** With who has left, some copy of every record is still among the others. */
  LOSSES_BEARABLE(
      "TooManyNodesLost", NamespaceHealthChecks::losses, CheckGroup.UNREADY_POD_REPLACEMENT),
  /** Who serves in a cluster of its own has nothing that would end with it (chaos 83). */
  STRAY_HAS_NOTHING(
      "IsolatedNodeHasData", SplitBrainNodes::records, CheckGroup.UNREADY_POD_REPLACEMENT),
  /** As many nodes remain as there are to be copies, and as servers want for a cluster. */
  NODES_REMAIN("InsufficientNodes", NamespaceHealthChecks::nodes, CheckGroup.SCALE_DOWN),
  /** The others have room for what the leaving one holds. */
  ROOM_REMAINS("InsufficientCapacity", CapacityChecks::room, CheckGroup.SCALE_DOWN),
  /** The records are counted, so that it shows if some are missing afterwards. */
  RECORDS_COUNTED("RecordCountUnknown", NamespaceHealthChecks::counted, CheckGroup.SCALE_DOWN);

  private final String reason;

  // A reference to a static method has no state.
  @SuppressWarnings("ImmutableEnumChecker")
  private final Function<SafetyContext, List<String>> objections;

  private final CheckGroup group;

  SafetyCheck(String reason, Function<SafetyContext, List<String>> objections, CheckGroup group) {
    this.reason = reason;
    this.objections = objections;
    this.group = group;
  }

  /** Returns the reason of the condition that reports a failure of this check. */
  public String reason() {
    return reason;
  }

  boolean appliesTo(SafetyCheckProfile profile) {
    return group.appliesTo(profile);
  }

  List<DisruptionBlocker> judge(SafetyContext scene, SafetyCheckProfile profile) {
    return appliesTo(profile)
        ? objections.apply(scene).stream().map(text -> new DisruptionBlocker(this, text)).toList()
        : List.of();
  }
}
