package io.acko.domain.policy;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The result of evaluating a {@link ReconcilePolicy}. */
@Provisional
public sealed interface PolicyResult {

  /** The observed state matches the desired state. */
  record InSync() implements PolicyResult {}

  /**
   * Steps to execute. If the result includes an operator state, it normally ends the plan: of the
   * later policies, only those that protect the running cluster still add steps.
   *
   * @param stateAlways the operator state to store whatever the outcome; empty to keep the observed
   *     state
   * @param stateOnSuccess the operator state to store if all steps succeed; empty to keep the
   *     observed state
   */
  record Apply(
      List<WriteStep> steps,
      Optional<PersistedOperatorState> stateAlways,
      Optional<PersistedOperatorState> stateOnSuccess)
      implements PolicyResult {
    public Apply {
      steps = List.copyOf(steps);
    }

    public Apply(List<WriteStep> steps) {
      this(steps, Optional.empty(), Optional.empty());
    }
  }

  /**
   * The policy must wait. This is not a failure, but the steps of later policies do not run. The
   * exception is the protective policies, which let pods start and keep node drains safe.
   *
   * @param state the operator state to store before the policy can continue
   */
  record Wait(WaitReason reason, Optional<PersistedOperatorState> state) implements PolicyResult {
    public Wait(WaitReason reason) {
      this(reason, Optional.empty());
    }
  }

  /** The spec is invalid or cannot be evaluated. */
  record Fail(Failure failure) implements PolicyResult {}

  /** Returns {@link Apply}, or {@link InSync} if there are no steps. */
  static PolicyResult of(List<WriteStep> steps) {
    return steps.isEmpty() ? new InSync() : new Apply(steps);
  }

  static PolicyResult reject(List<ValidationFinding> violations) {
    return new Fail(new Failure.InvalidSpec(violations));
  }

  /** Returns a wait that is checked again when a watch event arrives. */
  static PolicyResult waitFor(Reason reason, String message) {
    return new Wait(new WaitReason(reason, message, Optional.empty()));
  }

  /** Returns a wait that offers last resorts, and is checked again when a watch event arrives. */
  static PolicyResult waitFor(Reason reason, Obstacle obstacle) {
    return new Wait(new WaitReason(new Problem(reason, "", obstacle), Optional.empty()));
  }

  /** Returns a wait that offers last resorts, and is checked again after a delay. */
  static PolicyResult waitFor(Reason reason, Obstacle obstacle, Duration recheck) {
    return new Wait(new WaitReason(new Problem(reason, "", obstacle), Optional.of(recheck)));
  }

  /** Returns a wait that is checked again after a delay. */
  static PolicyResult waitFor(Reason reason, String message, Duration recheck) {
    return new Wait(new WaitReason(reason, message, Optional.of(recheck)));
  }
}
