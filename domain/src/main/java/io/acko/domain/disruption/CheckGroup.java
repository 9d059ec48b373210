package io.acko.domain.disruption;

import static io.acko.domain.disruption.SafetyCheckProfile.CALM;
import static io.acko.domain.disruption.SafetyCheckProfile.DISCARD;
import static io.acko.domain.disruption.SafetyCheckProfile.HALT;
import static io.acko.domain.disruption.SafetyCheckProfile.REMOVAL;
import static io.acko.domain.disruption.SafetyCheckProfile.REPAIR;
import static io.acko.domain.disruption.SafetyCheckProfile.RESTART;
import static io.acko.domain.disruption.SafetyCheckProfile.SALVAGE;
import static io.acko.domain.disruption.SafetyCheckProfile.SURRENDER;
import static io.acko.domain.disruption.SafetyCheckProfile.THAW;

import java.util.Set;

/** A group of safety checks that apply to the same profiles. Each check belongs to one group. */
enum CheckGroup {
  /** Preconditions of every disruption. */
  EVERY_DISRUPTION(RESTART, THAW, REPAIR, SALVAGE, REMOVAL, DISCARD, HALT, SURRENDER),
  /**
   * The other nodes form one healthy cluster. Not required where the disruption puts no data at
   * risk.
   */
  CLUSTER_HEALTH(CALM, RESTART, THAW, REPAIR, REMOVAL, DISCARD, HALT),
  /**
   * Like {@link #CLUSTER_HEALTH}, except for the restart that ends stalled migrations: a stalled
   * cluster never reports that it is rebalanced or stable.
   */
  CLUSTER_SETTLED(CALM, RESTART, REPAIR, REMOVAL, DISCARD, HALT),
  /** Like {@link #CLUSTER_HEALTH}, except for removing a pod that never joined the cluster. */
  MEMBER_COUNT(CALM, RESTART, THAW, REPAIR, REMOVAL, HALT),
  /**
   * Disruptions that wait for the previous one. A repair does not, because that one may need it.
   */
  EXCLUSIVE(RESTART, THAW, REMOVAL, DISCARD, HALT),
  /** Planned changes that take a node out of a running cluster. */
  PLANNED(RESTART, THAW, REMOVAL),
  /** Every disruption after which the pod is created again. */
  POD_RECREATION(RESTART, THAW, REPAIR, SALVAGE),
  /** Restarting a ready pod. */
  ROLLING_RESTART(RESTART, THAW),
  /** Replacing a pod that is not ready. */
  POD_REPLACEMENT(REPAIR, SALVAGE),
  /** Replacing a pod whose server may hold data. */
  UNREADY_POD_REPLACEMENT(REPAIR),
  /** Replacing a pod whose server is down or holds no data. */
  DEAD_POD_REPLACEMENT(SALVAGE),
  /** Disruptions of a pod that may hold data and need not be ready. */
  TARGET_MAY_BE_UNREADY(REPAIR, REMOVAL),
  /** Removing a cluster member. */
  SCALE_DOWN(REMOVAL),
  /** Stopping all pods while keeping their data. */
  HIBERNATION(HALT);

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
