package io.acko.adapters.simulation.scenario.seedrun;

import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.Scenario.Profile;

/**
 * Chooses the profile (the kind of simulation run) for a seed. Any 20 consecutive seeds give:
 *
 * <ul>
 *   <li>seven runs of {@code SHORT};
 *   <li>three runs of {@code SWARM};
 *   <li>one run of each other profile that {@link #profile} lists.
 * </ul>
 */
public final class ProfileMix {
  private static final int OF = 20;
  private static final int SWARMS = 3;

  private ProfileMix() {}

  public static Scenario of(long seed) {
    return Scenario.of(profile(seed), seed);
  }

  static Profile profile(long seed) {
    int place = Math.floorMod(seed, OF);
    return switch (place) {
      case 0 -> Profile.SHORT;
      case 1 -> Profile.DURABILITY;
      case 2 -> Profile.CHAOS;
      case 3 -> Profile.SPEC_FUZZ;
      case 7 -> Profile.REVERTS;
      case 8 -> Profile.DELETES;
      case 9 -> Profile.BACKUPS;
      case 10 -> Profile.ROUTINE;
      case 11 -> Profile.MISTAKES;
      case 12 -> Profile.POLICIES;
      case 19 -> Profile.BUSY;
      // Places 4 to 6 are SWARM, and places 13 to 18 are SHORT.
      default -> place < SWARMS + 4 ? Profile.SWARM : Profile.SHORT;
    };
  }
}
