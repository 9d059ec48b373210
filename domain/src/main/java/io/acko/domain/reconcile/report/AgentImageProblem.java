package io.acko.domain.reconcile.report;

import io.acko.domain.failure.Advice;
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
        .flatMap(trial -> trial.obstacle().map(obstacle -> problem(trial, obstacle)));
  }

  private static Problem problem(AgentImageTrial trial, String obstacle) {
    String message =
        "The pods keep their present template, because a test pod does not start with the operator's image %s: %s"
            .formatted(trial.image(), obstacle);
    String namespace = trial.observed().resource().key().namespace();
    // Only a new pod gets the pull secrets of its service account, and the limits of a LimitRange.
    Advice advice =
        trial
            .pod()
            .map(pod -> "kubectl delete pod " + pod.name() + " -n " + namespace)
            .map(command -> Advice.of(Reason.AGENT_IMAGE_UNUSABLE.advice().action(), command))
            .orElse(Advice.of("remove the cause that the message quotes"));
    return new Problem(Reason.AGENT_IMAGE_UNUSABLE, "", message, advice);
  }
}
