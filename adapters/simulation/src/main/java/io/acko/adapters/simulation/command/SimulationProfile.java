package io.acko.adapters.simulation.command;

import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.seedrun.ProfileMix;
import java.util.Locale;

/** The values of {@code acko simulate --profile}. */
public enum SimulationProfile {
  /** Many spec changes, and few failures of Aerospike nodes. */
  DURABILITY,
  /**
   * Pods restart with empty storage (a refill) while faults occur and clients delete records. No
   * deleted record may reappear.
   */
  DELETES,
  /** One pod stops at a time, beside stalls and short network faults. Deletes must last. */
  BUSY,
  /** Random user actions and a random subset of all fault types. */
  SWARM,
  /** A one-minute version of {@link #SWARM}. */
  SHORT,
  /** {@link #SWARM} in which one of three seeds has slow migrations. */
  CHAOS,
  /** Random valid and invalid spec changes. */
  SPEC_FUZZ,
  /** Edits that cannot complete and are reverted. */
  REVERTS,
  /** A mistake in any field, which is reverted or corrected. */
  MISTAKES,
  /** A policy, quota or webhook may block a valid change, and is later removed. */
  POLICIES,

  /** Scheduled backups and restores through disasters. */
  BACKUPS,
  /** A fixed sequence of changes without faults. */
  BASIC,
  /** Upgrades, scaling, drains and canaries without faults. None may raise an alarm. */
  ROUTINE,
  /** The mix of profiles that the build runs. */
  MIXED;

  Scenario scenario(long seed) {
    return switch (this) {
      case DURABILITY -> Scenario.durability(seed);
      case DELETES -> Scenario.deletes(seed);
      case BUSY -> Scenario.busy(seed);
      case SWARM -> Scenario.of(seed);
      case SHORT -> Scenario.shortSwarm(seed);
      case CHAOS -> Scenario.chaos(seed);
      case SPEC_FUZZ -> Scenario.specFuzz(seed);
      case REVERTS -> Scenario.of(Scenario.Profile.REVERTS, seed);
      case MISTAKES -> Scenario.of(Scenario.Profile.MISTAKES, seed);
      case POLICIES -> Scenario.of(Scenario.Profile.POLICIES, seed);
      case BACKUPS -> Scenario.of(Scenario.Profile.BACKUPS, seed);
      case ROUTINE -> Scenario.of(Scenario.Profile.ROUTINE, seed);
      case BASIC -> Scenario.basic(seed);
      case MIXED -> ProfileMix.of(seed);
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
