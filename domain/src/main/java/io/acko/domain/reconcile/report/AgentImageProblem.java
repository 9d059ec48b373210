package io.acko.domain.reconcile.report;

import io.acko.domain.policy.preflight.AgentImageTrial;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.Optional;

/**
 * Warns that a cluster keeps its pod template, because the operator's image has failed its test.
 */
final class AgentImageProblem {
  private AgentImageProblem() {}

  static Optional<Problem> of(StatusInput input) {
    return AgentImageTrial.of(input.inEffect())
        .flatMap(
            trial ->
                trial
                    .obstacle()
                    .map(
                        obstacle ->
                            new Problem(
                                Reason.AGENT_IMAGE_UNUSABLE,
                                "",
                                "The pods keep their present template, because a test pod does not start with the operator's image %s: %s"
                                    .formatted(trial.image(), obstacle),
                                Reason.AGENT_IMAGE_UNUSABLE.advice())));
  }
}
