package io.acko.domain;

import io.acko.domain.failure.Advice;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.status.Problem;
import java.util.List;
import java.util.stream.Collectors;

/** Writes a problem or an obstacle with its last resorts, so that a test can search all of it. */
public final class FullText {
  private FullText() {}

  /** Returns the message and the last resorts. */
  public static String of(Obstacle obstacle) {
    return obstacle.text() + of(obstacle.lastResorts());
  }

  /** Returns the message and the last resorts, without the action. */
  public static String of(Problem problem) {
    return problem.message() + of(problem.advice().lastResorts());
  }

  /** Returns the action, its command and the last resorts. */
  public static String of(Advice advice) {
    return advice.text() + of(advice.lastResorts());
  }

  public static String of(List<LastResort> lastResorts) {
    return lastResorts.stream()
        .map(one -> "; Last resort: " + one.text() + "; cost: " + one.cost())
        .collect(Collectors.joining());
  }
}
