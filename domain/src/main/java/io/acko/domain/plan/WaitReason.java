package io.acko.domain.plan;

import io.acko.domain.api.Provisional;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.Optional;

/**
 * Something that a reconcile waits for. A wait is not a failure.
 *
 * @param problem what the status reports
 * @param recheck the delay before the next reconcile; empty if a watch event ends the wait
 */
@Provisional(only = {"message"})
public record WaitReason(Problem problem, Optional<Duration> recheck) {
  /** Creates a wait that concerns the whole cluster. */
  public WaitReason(Reason reason, String message, Optional<Duration> recheck) {
    this(new Problem(reason, message), recheck);
  }

  /**
   * Returns the wait of an action for which a problem is the obstacle.
   *
   * @param description the action as the subject of the message, such as "Restart of demo-0-1"
   */
  public static WaitReason of(String description, Problem obstacle, Duration recheck) {
    String message = description + " is waiting: " + obstacle.message();
    return new WaitReason(
        new Problem(obstacle.reason(), obstacle.subject(), message, obstacle.advice()),
        Optional.of(recheck));
  }

  public Reason reason() {
    return problem.reason();
  }

  public String message() {
    return problem.message();
  }
}
