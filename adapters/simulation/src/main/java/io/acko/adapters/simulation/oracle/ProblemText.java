package io.acko.adapters.simulation.oracle;

import io.acko.domain.status.Problem;
import java.util.stream.Collectors;

/** The text of a problem as a user reads it, for the simulated users and the oracles. */
public final class ProblemText {
  private ProblemText() {}

  /** Returns the message, the action with its command, and the last resorts. */
  public static String of(Problem problem) {
    return problem.message() + "; " + problem.advice().text() + lastResorts(problem);
  }

  /** Returns the message and the last resorts. */
  public static String withoutAction(Problem problem) {
    return problem.message() + lastResorts(problem);
  }

  /** Returns only the last resorts. */
  public static String lastResorts(Problem problem) {
    return problem.advice().lastResorts().stream()
        .map(one -> "; Last resort: " + one.text() + "; cost: " + one.cost())
        .collect(Collectors.joining());
  }
}
