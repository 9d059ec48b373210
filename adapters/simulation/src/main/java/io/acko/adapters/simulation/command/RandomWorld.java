package io.acko.adapters.simulation.command;

import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.campaign.ProfileMix;

/** The worlds in which everything follows from a seed. */
public enum RandomWorld {
  /** A cluster in use of which nothing may be lost. */
  PROMISE,
  /** Everything by chance. */
  SWARM,
  /** The same within a minute. */
  BRIEF,
  /** The same while clients write: several nodes fail at once. */
  CHAOS,
  /** Whatever a user can write, right and wrong. */
  DRIVER,
  /** One fixed course of events. */
  BASIC,
  /** What every build plays. */
  MIXTURE;

  Scenario scenario(long seed) {
    return switch (this) {
      case PROMISE -> Scenario.promise(seed);
      case SWARM -> Scenario.of(seed);
      case BRIEF -> Scenario.brief(seed);
      case CHAOS -> Scenario.chaos(seed);
      case DRIVER -> Scenario.driver(seed);
      case BASIC -> Scenario.basic(seed);
      case MIXTURE -> ProfileMix.of(seed);
    };
  }
}
