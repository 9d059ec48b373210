package io.acko.adapters.crd.mapping;

import static io.acko.adapters.crd.mapping.PodMapping.text;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.spec.ObjectNames;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds out why a pod or one of its containers does not run. */
final class PodProblemMapping {
  /** When a container waits for one of these reasons, its last termination shows the real cause. */
  private static final Set<String> RESTARTING = Set.of("CrashLoopBackOff", "RunContainerError");

  /** How the kubelet begins the message of a pod that it does not admit. */
  private static final String REFUSAL = "Pod was rejected";

  private PodProblemMapping() {}

  /**
   * Returns the pod's first problem. Among containers, the init containers are checked first, then
   * the server, then the sidecars.
   */
  static Optional<PodProblem> of(JsonObject spec, JsonObject status) {
    // After an eviction or a deadline, the exit codes only show that the kubelet stopped the pod.
    if (status.has("reason") && failed(status).isPresent()) {
      return failed(status);
    }
    // The addresses are checked before the containers. In a pod without an IPv4 address, a
    // container fails with a message that does not name the cause.
    Optional<PodProblem> network = PodProblem.ofAddresses(PodMapping.addresses(status, "podIP"));
    if (network.isPresent()) {
      return network;
    }
    Comparator<JsonObject> serverFirst =
        Comparator.comparing(one -> !one.has("name", ObjectNames.SERVER_CONTAINER));
    return Stream.concat(
            status.objects("initContainerStatuses"),
            status.objects("containerStatuses").sorted(serverFirst))
        .flatMap(container -> ofContainer(spec, container).stream())
        .findFirst()
        .or(() -> unschedulable(status))
        .or(() -> failed(status));
  }

  private static Optional<PodProblem> ofContainer(JsonObject spec, JsonObject container) {
    if (!container.has("state")) {
      return Optional.empty();
    }
    JsonObject state = container.map("state");
    Optional<JsonObject> last = ContainerStateMapping.latestEnd(container);
    if (state.has("terminated")) {
      return last.filter(PodProblemMapping::hasFailed).map(end -> terminated(container, end));
    }
    if (!state.has("waiting")) {
      // After a failed container has restarted, keep reporting the failure until the container is
      // ready.
      return last.filter(end -> hasFailed(end) && !container.isTrue("ready"))
          .map(end -> terminated(container, end));
    }
    JsonObject waiting = state.map("waiting");
    String reason = text(waiting, "reason");
    if (last.isPresent() && RESTARTING.contains(reason)) {
      return ContainerStateMapping.hasEndedAsPlanned(container)
          ? Optional.empty()
          : Optional.of(terminated(container, last.get()));
    }
    return PodProblem.waiting(
        text(container, "name"), image(spec, container), reason, text(waiting, "message"));
  }

  private static boolean hasFailed(JsonObject end) {
    return ContainerStateMapping.exitCode(end) != 0;
  }

  private static PodProblem terminated(JsonObject container, JsonObject end) {
    return PodProblem.terminated(
        text(container, "name"),
        text(end, "reason"),
        ContainerStateMapping.exitCode(end),
        text(end, "message"));
  }

  /** Prefers the image in the spec, because the container runtime may normalize the name. */
  private static String image(JsonObject spec, JsonObject container) {
    String name = text(container, "name");
    return PodMapping.named(spec, "initContainers", name)
        .or(() -> PodMapping.named(spec, "containers", name))
        .flatMap(declared -> declared.text("image"))
        .orElse(text(container, "image"));
  }

  private static Optional<PodProblem> unschedulable(JsonObject status) {
    return PodMapping.condition(status, "PodScheduled")
        .filter(condition -> condition.has("status", "False"))
        .map(
            condition ->
                PodProblem.ofPod(
                    condition.text("reason").orElse("Unschedulable"), text(condition, "message")));
  }

  private static Optional<PodProblem> failed(JsonObject status) {
    if (!status.has("phase", "Failed")) {
      return Optional.empty();
    }
    String reason = status.text("reason").orElse("Failed");
    String message = text(status, "message");
    // The status of a refused pod lists no containers, unless the kubelet adds them later.
    boolean isRefused =
        message.startsWith(REFUSAL) || (status.has("reason") && !status.has("containerStatuses"));
    return Optional.of(
        isRefused ? PodProblem.refused(reason, message) : PodProblem.ofPod(reason, message));
  }
}
