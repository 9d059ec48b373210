package io.acko.adapters.simulation.command;

import java.util.OptionalInt;
import java.util.function.IntPredicate;

/**
 * Finds the highest fill that a cluster survives. The fill is the used percentage of the storage.
 *
 * <p>Each run takes seconds, so the search first tries an estimate, and then the next higher or
 * lower fill. If the estimate is right, these two runs are enough. The search assumes that less
 * data never does more harm.
 */
final class FillSearch {
  /** The distance between the fills that are tried, in percentage points. */
  static final int STEP = 5;

  private FillSearch() {}

  /**
   * Returns a fill that survived its run, or empty if not even a fill of 0 did.
   *
   * @param tooFull a fill that is known to fail; only lower ones are tried
   */
  static OptionalInt highest(int estimate, int tooFull, IntPredicate survives) {
    int survivedStep = -1;
    int failedStep = Math.ceilDiv(tooFull, STEP);
    for (int runs = 0; failedStep - survivedStep > 1; runs++) {
      // If the first two runs failed, try 0% next. If that fails too, no fill can pass.
      int bisection = survivedStep < 0 ? 0 : (survivedStep + failedStep) / 2;
      int step =
          Math.clamp(runs < 2 ? estimate / STEP : bisection, survivedStep + 1, failedStep - 1);
      if (survives.test(step * STEP)) {
        survivedStep = step;
      } else {
        failedStep = step;
      }
    }
    return survivedStep < 0 ? OptionalInt.empty() : OptionalInt.of(survivedStep * STEP);
  }
}
