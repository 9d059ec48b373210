package io.acko.domain.policy;

import io.acko.domain.failure.Failure;
import io.acko.domain.failure.Finding;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.status.OperatorState;
import java.util.List;
import java.util.Optional;

/** What a concern says of a situation. */
public sealed interface PolicyResult {

  /** Everything is as wanted. */
  record InSync() implements PolicyResult {}

  /**
   * These steps bring it about.
   *
   * @param remembered the ledger whatever comes of them, if it is to differ from what was seen
   * @param accomplished the ledger once all of them have come through, likewise
   */
  record Apply(
      List<Step> steps, Optional<OperatorState> remembered, Optional<OperatorState> accomplished)
      implements PolicyResult {
    public Apply {
      steps = List.copyOf(steps);
    }

    public Apply(List<Step> steps) {
      this(steps, Optional.empty(), Optional.empty());
    }
  }

  /**
   * The policy must wait. This is not a failure, but it blocks the stages that declare so.
   *
   * @param remembered what has to be written down before it can go on
   */
  record Wait(WaitReason awaited, Optional<OperatorState> remembered) implements PolicyResult {
    public Wait(WaitReason awaited) {
      this(awaited, Optional.empty());
    }
  }

  /** It can never be reached as the spec stands, or cannot be judged. */
  record Fail(Failure failure) implements PolicyResult {}

  /** Acts if there are steps. */
  static PolicyResult of(List<Step> steps) {
    return steps.isEmpty() ? new InSync() : new Apply(steps);
  }

  static PolicyResult reject(List<Finding> violations) {
    return new Fail(new Failure.InvalidSpec(violations));
  }
}
