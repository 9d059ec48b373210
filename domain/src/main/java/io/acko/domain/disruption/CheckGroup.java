package io.acko.domain.disruption;

import static io.acko.domain.disruption.SafetyCheckProfile.EVICTION;
import static io.acko.domain.disruption.SafetyCheckProfile.HIBERNATE;
import static io.acko.domain.disruption.SafetyCheckProfile.HIBERNATE_UNCHECKED;
import static io.acko.domain.disruption.SafetyCheckProfile.REPLACE_DEAD_POD;
import static io.acko.domain.disruption.SafetyCheckProfile.REPLACE_LOST_POD;
import static io.acko.domain.disruption.SafetyCheckProfile.REPLACE_UNREADY_POD;
import static io.acko.domain.disruption.SafetyCheckProfile.RESTART;
import static io.acko.domain.disruption.SafetyCheckProfile.RESTART_STALLED_CLUSTER;
import static io.acko.domain.disruption.SafetyCheckProfile.SCALE_DOWN;
import static io.acko.domain.disruption.SafetyCheckProfile.SCALE_DOWN_NEVER_JOINED;
import static io.acko.domain.disruption.SafetyCheckProfile.STABILITY;

import java.util.Set;

/** A group of safety checks that apply to the same profiles. Each check belongs to one group. */
enum CheckGroup {
  /** Preconditions of every disruption. */
  EVERY_DISRUPTION(
      RESTART,
      RESTART_STALLED_CLUSTER,
      REPLACE_UNREADY_POD,
      REPLACE_LOST_POD,
      REPLACE_DEAD_POD,
      SCALE_DOWN,
      SCALE_DOWN_NEVER_JOINED,
      HIBERNATE,
      HIBERNATE_UNCHECKED),
  /**
   * The other nodes form one healthy cluster. Not required where the disruption puts no data at
   * risk.
   */
  CLUSTER_HEALTH(
      STABILITY,
      RESTART,
      RESTART_STALLED_CLUSTER,
      REPLACE_UNREADY_POD,
      REPLACE_LOST_POD,
      SCALE_DOWN,
      SCALE_DOWN_NEVER_JOINED,
      HIBERNATE),
  /**
   * Like {@link #CLUSTER_HEALTH}, except for the restart that ends stalled migrations: a stalled
   * cluster never reports that it is rebalanced or stable.
   */
  CLUSTER_SETTLED(
      STABILITY,
      RESTART,
      REPLACE_UNREADY_POD,
      REPLACE_LOST_POD,
      SCALE_DOWN,
      SCALE_DOWN_NEVER_JOINED,
      HIBERNATE),
  /** Like {@link #CLUSTER_HEALTH}, except for removing a pod that never joined the cluster. */
  MEMBER_COUNT(
      STABILITY,
      RESTART,
      RESTART_STALLED_CLUSTER,
      REPLACE_UNREADY_POD,
      REPLACE_LOST_POD,
      SCALE_DOWN,
      HIBERNATE),
  /**
   * Disruptions that wait for the previous one. A repair does not, because that one may need it.
   */
  EXCLUSIVE(RESTART, RESTART_STALLED_CLUSTER, SCALE_DOWN, SCALE_DOWN_NEVER_JOINED, HIBERNATE),
  /** Planned changes that take a node out of a running cluster. */
  PLANNED(RESTART, RESTART_STALLED_CLUSTER, SCALE_DOWN),
  /** Like {@link #PLANNED}, and the evictions that the PDB allows. */
  COPY_SURVIVES(RESTART, RESTART_STALLED_CLUSTER, SCALE_DOWN, EVICTION),

  /** Disruptions that remove a member and repair nothing. */
  DEFERRABLE(RESTART, SCALE_DOWN, HIBERNATE, HIBERNATE_UNCHECKED),
  /** Every disruption after which the pod is created again. */
  POD_RECREATION(
      RESTART, RESTART_STALLED_CLUSTER, REPLACE_UNREADY_POD, REPLACE_LOST_POD, REPLACE_DEAD_POD),
  /** Restarting a ready pod. */
  ROLLING_RESTART(RESTART, RESTART_STALLED_CLUSTER),
  /** Like {@link #PLANNED}, but pods may stay unready until stalled migrations resume. */
  ROLLOUT_PROGRESS(RESTART, SCALE_DOWN),
  /** Replacing a pod that is not ready. */
  POD_REPLACEMENT(REPLACE_UNREADY_POD, REPLACE_DEAD_POD),
  /** Replacing a pod whose server may hold data. */
  UNREADY_POD_REPLACEMENT(REPLACE_UNREADY_POD, REPLACE_LOST_POD),

  /** Replacing a pod whose Kubernetes node is lost. */
  LOST_POD_REPLACEMENT(REPLACE_LOST_POD),
  /** Replacing a pod whose server is down or holds no data. */
  DEAD_POD_REPLACEMENT(REPLACE_DEAD_POD),
  /** Disruptions of a pod that may hold data and need not be ready. */
  TARGET_MAY_BE_UNREADY(REPLACE_UNREADY_POD, SCALE_DOWN),
  /** Removing a cluster member. */
  MEMBER_REMOVAL(SCALE_DOWN),
  /** Stopping all pods while keeping their data. */
  HIBERNATION(HIBERNATE),
  /** Any hibernation, even one that may lose all data. */
  EVERY_HIBERNATION(HIBERNATE, HIBERNATE_UNCHECKED);

  // Set.of returns an immutable set.
  @SuppressWarnings("ImmutableEnumChecker")
  private final Set<SafetyCheckProfile> profiles;

  CheckGroup(SafetyCheckProfile... profiles) {
    this.profiles = Set.of(profiles);
  }

  boolean appliesTo(SafetyCheckProfile profile) {
    return profiles.contains(profile);
  }
}
