package io.acko.adapters.kubernetes.read;

import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ObjectNames;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives the state of a pod's Aerospike server container. */
final class ContainerStateMapper {
  private ContainerStateMapper() {}

  static ServerContainerState of(Pod pod) {
    PodStatus status = pod.getStatus();
    if (status == null || status.getPhase() == null) {
      return ServerContainerState.ABSENT;
    }
    if (isKubeletUnreachable(pod, status)) {
      return ServerContainerState.UNKNOWN;
    }
    return status.getContainerStatuses().stream()
        .filter(container -> ObjectNames.SERVER_CONTAINER.equals(container.getName()))
        .findFirst()
        .map(ContainerStateMapper::of)
        .orElseGet(() -> withoutContainer(status.getPhase()));
  }

  private static ServerContainerState of(ContainerStatus container) {
    ContainerState state = container.getState();
    if (state != null && state.getRunning() != null) {
      return Boolean.TRUE.equals(container.getReady())
          ? ServerContainerState.READY
          : ServerContainerState.RUNNING;
    }
    boolean ended = state != null && state.getTerminated() != null;
    return (ended || hasRun(container)) && !hasEndedAsPlanned(container)
        ? ServerContainerState.ENDED
        : ServerContainerState.ABSENT;
  }

  /** Returns whether the latest run of a container that does not run had a planned end. */
  static boolean hasEndedAsPlanned(ContainerStatus container) {
    return Stream.of(container.getState(), container.getLastState())
        .filter(Objects::nonNull)
        .flatMap(state -> Stream.ofNullable(state.getTerminated()))
        .findFirst()
        .filter(
            end ->
                PodProblem.isPlannedEnd(
                    Objects.requireNonNullElse(end.getExitCode(), -1),
                    Objects.requireNonNullElse(end.getMessage(), ""),
                    restartsBefore(end, container)))
        .isPresent();
  }

  /**
   * Returns how often the container had been restarted before the run that has ended. The count in
   * the status belongs to the container whose ID the status has. That is already the next one while
   * it has been created but not started.
   */
  private static int restartsBefore(ContainerStateTerminated end, ContainerStatus container) {
    int count = Objects.requireNonNullElse(container.getRestartCount(), 0);
    boolean countsEndedRun =
        (container.getState() != null && container.getState().getTerminated() != null)
            || (end.getContainerID() != null
                && end.getContainerID().equals(container.getContainerID()));
    return countsEndedRun ? count : Math.max(0, count - 1);
  }

  private static boolean hasRun(ContainerStatus container) {
    boolean before =
        container.getLastState() != null && container.getLastState().getTerminated() != null;
    return before || (container.getRestartCount() != null && container.getRestartCount() > 0);
  }

  private static ServerContainerState withoutContainer(String phase) {
    return switch (phase) {
      case "Pending" -> ServerContainerState.ABSENT;
      case "Failed", "Succeeded" -> ServerContainerState.ENDED;
      default -> ServerContainerState.UNKNOWN;
    };
  }

  /**
   * Returns whether the kubelet has stopped reporting. In that case, Kubernetes keeps the last
   * container statuses and only sets the pod's Ready condition to False. The sign is therefore an
   * unready pod whose containers and readiness gates are all ready.
   *
   * <p>Each gate must have become true before the pod became unready. Otherwise a healthy kubelet
   * may simply not have seen the gate yet.
   */
  private static boolean isKubeletUnreachable(Pod pod, PodStatus status) {
    Optional<PodCondition> ready = PodMapper.condition(pod, "Ready");
    boolean unready = ready.filter(condition -> !PodMapper.isTrue(condition)).isPresent();
    boolean complete =
        PodMapper.condition(pod, "ContainersReady").filter(PodMapper::isTrue).isPresent()
            && pod.getSpec().getReadinessGates().stream()
                .allMatch(
                    gate ->
                        PodMapper.condition(pod, gate.getConditionType())
                            .filter(PodMapper::isTrue)
                            .filter(
                                passed ->
                                    ready
                                        .filter(notReady -> isEarlier(passed, notReady))
                                        .isPresent())
                            .isPresent());
    return "Unknown".equals(status.getPhase())
        || "NodeLost".equals(status.getReason())
        || ready.filter(condition -> "Unknown".equals(condition.getStatus())).isPresent()
        || (unready && complete);
  }

  /**
   * Returns whether the first condition changed before the second; true if either time is missing.
   */
  private static boolean isEarlier(PodCondition one, PodCondition other) {
    Optional<Instant> first = PodMapper.time(one.getLastTransitionTime());
    Optional<Instant> second = PodMapper.time(other.getLastTransitionTime());
    return first.isEmpty() || second.isEmpty() || first.get().isBefore(second.get());
  }
}
