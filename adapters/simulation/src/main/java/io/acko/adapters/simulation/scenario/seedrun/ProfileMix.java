package io.acko.adapters.simulation.scenario.seedrun;

import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.Scenario.Profile;

/**
 * Maps seeds to profiles. Of 20 seeds, 8 are short, 3 are swarm, and durability, chaos, spec-fuzz,
 * reverts, mistakes, policies, deletes, backups and routine get one each.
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
      default -> place < SWARMS + 4 ? Profile.SWARM : Profile.SHORT;
    };
  }
}
