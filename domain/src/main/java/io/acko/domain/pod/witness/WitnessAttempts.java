package io.acko.domain.pod.witness;

import java.util.function.BooleanSupplier;

/**
 * When a pod tries to write the witness of its present cluster. An attempt questions every member,
 * so it becomes rare if it keeps failing.
 *
 * @param rounds counts the rounds in which an attempt was possible, from 1; 0 after a success
 */
public record WitnessAttempts(int rounds) {
  public static final WitnessAttempts DUE = new WitnessAttempts(1);
  public static final WitnessAttempts SUCCEEDED = new WitnessAttempts(0);

  private static final int EAGER_ROUNDS = 60;
  private static final int LATER_PERIOD = 30;

  /** Returns whether a stable server with this {@code min-cluster-size} still needs a witness. */
  public boolean arePending(int minimum) {
    return rounds > 0 && WitnessRules.isSafeMinimum(minimum);
  }

  /** Ends a round, and makes the attempt if one is due in it. The attempt says if it succeeded. */
  public WitnessAttempts after(BooleanSupplier attempt) {
    return isDueInThisRound() && attempt.getAsBoolean()
        ? SUCCEEDED
        : new WitnessAttempts(rounds + 1);
  }

  private boolean isDueInThisRound() {
    return rounds < EAGER_ROUNDS || (rounds + 1) % LATER_PERIOD == 0;
  }
}
