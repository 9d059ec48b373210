package io.acko.adapters.kubernetes.read;

import static java.util.Objects.requireNonNullElse;

import io.acko.domain.observation.PodProblem;
import io.acko.domain.spec.ObjectNames;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds out why a pod or one of its containers does not run. */
final class PodProblemMapper {
  /** When a container waits for one of these reasons, its last termination shows the real cause. */
  private static final Set<String> RESTARTING = Set.of("CrashLoopBackOff", "RunContainerError");

  private PodProblemMapper() {}

  /**
   * Returns the pod's first problem. Among containers, the init containers are checked first, then
   * the server, then the sidecars.
   */
  static Optional<PodProblem> of(Pod pod) {
    PodStatus status = pod.getStatus();
    if (status == null) {
      return Optional.empty();
    }
    // After an eviction or a deadline, the exit codes only show that the kubelet stopped the pod.
    if (status.getReason() != null && failed(status).isPresent()) {
      return failed(status);
    }
    // The addresses are checked before the containers. In a pod without an IPv4 address, a
    // container fails with a message that does not name the cause.
    Optional<PodProblem> network =
        PodProblem.ofAddresses(
            Stream.concat(
                    Stream.ofNullable(status.getPodIP()),
                    status.getPodIPs().stream().map(PodIP::getIp))
                .toList());
    if (network.isPresent()) {
      return network;
    }
    Comparator<ContainerStatus> serverFirst =
        Comparator.comparing(one -> !ObjectNames.SERVER_CONTAINER.equals(one.getName()));
    return Stream.concat(
            status.getInitContainerStatuses().stream(),
            status.getContainerStatuses().stream().sorted(serverFirst))
        .flatMap(container -> of(pod, container).stream())
        .findFirst()
        .or(() -> unschedulable(pod))
        .or(() -> failed(status));
  }

  private static Optional<PodProblem> of(Pod pod, ContainerStatus container) {
    ContainerState state = container.getState();
    if (state == null) {
      return Optional.empty();
    }
    if (state.getTerminated() != null) {
      ContainerStateTerminated end = state.getTerminated();
      return hasFailed(end) ? Optional.of(terminated(container, end)) : Optional.empty();
    }
    Optional<ContainerStateTerminated> last =
        Optional.ofNullable(container.getLastState()).map(ContainerState::getTerminated);
    ContainerStateWaiting waiting = state.getWaiting();
    if (waiting == null) {
      // After a failed container has restarted, keep reporting the failure until the container is
      // ready.
      return last.filter(end -> hasFailed(end) && !Boolean.TRUE.equals(container.getReady()))
          .map(end -> terminated(container, end));
    }
    String reason = requireNonNullElse(waiting.getReason(), "");
    if (last.isPresent() && RESTARTING.contains(reason)) {
      return ContainerStateMapper.hasEndedAsPlanned(container)
          ? Optional.empty()
          : Optional.of(terminated(container, last.get()));
    }
    return PodProblem.waiting(
        container.getName(),
        image(pod, container),
        reason,
        requireNonNullElse(waiting.getMessage(), ""));
  }

  private static boolean hasFailed(ContainerStateTerminated end) {
    return !Integer.valueOf(0).equals(end.getExitCode());
  }

  private static PodProblem terminated(ContainerStatus container, ContainerStateTerminated end) {
    return PodProblem.terminated(
        container.getName(),
        requireNonNullElse(end.getReason(), ""),
        requireNonNullElse(end.getExitCode(), -1),
        requireNonNullElse(end.getMessage(), ""));
  }

  /** Prefers the image in the spec, because the container runtime may normalize the name. */
  private static String image(Pod pod, ContainerStatus status) {
    return Stream.ofNullable(pod.getSpec())
        .flatMap(
            spec -> Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream()))
        .filter(container -> status.getName().equals(container.getName()))
        .findFirst()
        .map(Container::getImage)
        .orElse(requireNonNullElse(status.getImage(), ""));
  }

  private static Optional<PodProblem> unschedulable(Pod pod) {
    return PodMapper.condition(pod, "PodScheduled")
        .filter(condition -> "False".equals(condition.getStatus()))
        .map(
            condition ->
                PodProblem.ofPod(
                    requireNonNullElse(condition.getReason(), "Unschedulable"),
                    requireNonNullElse(condition.getMessage(), "")));
  }

  private static Optional<PodProblem> failed(PodStatus status) {
    return "Failed".equals(status.getPhase())
        ? Optional.of(
            PodProblem.ofPod(
                requireNonNullElse(status.getReason(), "Failed"),
                requireNonNullElse(status.getMessage(), "")))
        : Optional.empty();
  }
}
