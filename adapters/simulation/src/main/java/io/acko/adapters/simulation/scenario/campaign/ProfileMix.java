package io.acko.adapters.simulation.scenario.campaign;

import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.Scenario.Profile;

/**
 * Which world a seed plays where all are to be met: of twenty seeds twelve are brief ones, four are
 * swarms, and each other world has one.
 */
public final class ProfileMix {
  private static final int OF = 20;
  private static final int SWARMS = 4;

  private ProfileMix() {}

  /** The scenario of a seed; the same seed of the same profile is the same run anywhere. */
  public static Scenario of(long seed) {
    return Scenario.of(profile(seed), seed);
  }

  static Profile profile(long seed) {
    int place = Math.floorMod(seed, OF);
    return switch (place) {
      case 0 -> Profile.BASIC;
      case 1 -> Profile.DURABILITY;
      case 2 -> Profile.CHAOS;
      case 3 -> Profile.SPEC_FUZZ;
      default -> place < SWARMS + 4 ? Profile.SWARM : Profile.SHORT;
    };
  }
}
