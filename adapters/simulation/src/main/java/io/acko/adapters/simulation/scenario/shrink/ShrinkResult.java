package io.acko.adapters.simulation.scenario.shrink;

import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.scenario.SimulationResult;

/**
 * The result of shrinking a failing run.
 *
 * @param result the result of the smallest run
 * @param violation the violation in the smallest run, reported by the same check as in the original
 *     run
 * @param before the number of random choices in the original run
 * @param runs the number of runs used
 * @param exhausted whether the run limit was reached
 */
public record ShrinkResult(
    SimulationResult result, OracleViolation violation, int before, int runs, boolean exhausted) {

  public ChoiceScript choices() {
    return result.choices();
  }
}
