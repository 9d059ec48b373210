package io.acko.adapters.simulation.scenario.shrink;

import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.scenario.SimulationResult;

/**
 * A run made small.
 *
 * @param outcome what the smallest run came to, with what fired in it
 * @param finding what is still found, by the oracle that found something first
 * @param before how much had fired at first
 * @param runs how many runs that took
 * @param exhausted whether more runs might have made it smaller still
 */
public record ShrinkResult(
    SimulationResult outcome, OracleViolation finding, int before, int runs, boolean exhausted) {

  /** What is left to be played. */
  public ChoiceScript decisions() {
    return outcome.decisions();
  }
}
