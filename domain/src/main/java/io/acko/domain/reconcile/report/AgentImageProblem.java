package io.acko.domain.reconcile.report;

import io.acko.domain.failure.Advice;
import io.acko.domain.manifest.AgentImage;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.policy.preflight.AgentImageTrial;
import io.acko.domain.policy.preflight.KeptTemplate;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.Optional;

/** Warns that the operator's image has failed its test, or that a pod has no room for its copy. */
final class AgentImageProblem {
  private AgentImageProblem() {}

  static Optional<Problem> of(StatusInput input) {
    return AgentImageTrial.of(input.inEffect())
        .flatMap(trial -> trial.obstacle().map(obstacle -> problem(trial, obstacle)))
        .or(() -> lackOfRoom(input.inEffect()));
  }

  /** Advises a restart for the present pod template, once a restart would bring it. */
  static Advice restartForTemplate(ObservedCluster observed, String action) {
    ClusterKey key = observed.resource().key();
    return KeptTemplate.awaitsAgent(observed)
        ? Advice.of(
            "let the pods pull the operator's image; once its test pod has started, " + action)
        : Advice.of(action, "acko restart %s -n %s".formatted(key.name(), key.namespace()));
  }

  private static Optional<Problem> lackOfRoom(ObservedCluster observed) {
    return observed.pods().stream()
        .filter(pod -> !pod.containers().hasRoomForAgent())
        .findFirst()
        .map(
            pod ->
                new Problem(
                    Reason.AGENT_IMAGE_UNUSABLE,
                    "",
                    "The copy of the agent can get %s evicted: %s"
                        .formatted(pod.name(), AgentImageTrial.NO_ROOM),
                    Advice.of("set the limit that the message names")));
  }

  private static Problem problem(AgentImageTrial trial, String obstacle) {
    boolean hasOtherTemplate =
        KeptTemplate.awaitsAgent(trial.observed()) || AgentImage.of(trial.observed()).isPresent();
    String message =
        "%s, because a test pod does not start with the operator's image %s: %s"
            .formatted(
                hasOtherTemplate
                    ? "The pods keep their present template"
                    : "A new pod may not be able to start",
                trial.image(),
                obstacle);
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
