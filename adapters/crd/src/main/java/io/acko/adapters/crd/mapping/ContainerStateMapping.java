package io.acko.adapters.crd.mapping;

import static io.acko.adapters.crd.mapping.PodMapping.condition;
import static io.acko.adapters.crd.mapping.PodMapping.text;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ObjectNames;
import java.time.Instant;
import java.util.Optional;

/** Derives the state of a pod's Aerospike server container. */
final class ContainerStateMapping {
  private ContainerStateMapping() {}

  static ServerContainerState of(JsonObject spec, JsonObject status) {
    if (!status.has("phase")) {
      return ServerContainerState.ABSENT;
    }
    if (isKubeletUnreachable(spec, status)) {
      return ServerContainerState.UNKNOWN;
    }
    return serverIn(status)
        .map(ContainerStateMapping::ofContainer)
        .orElseGet(() -> withoutContainer(text(status, "phase")));
  }

  /** Returns the status of the server container from the status of its pod. */
  static Optional<JsonObject> serverIn(JsonObject status) {
    return PodMapping.named(status, "containerStatuses", ObjectNames.SERVER_CONTAINER);
  }

  private static ServerContainerState ofContainer(JsonObject container) {
    if (container.map("state").has("running")) {
      return container.isTrue("ready") ? ServerContainerState.READY : ServerContainerState.RUNNING;
    }
    boolean hasRun = latestEnd(container).isPresent() || restartCount(container) > 0;
    return hasRun && !hasEndedAsPlanned(container)
        ? ServerContainerState.ENDED
        : ServerContainerState.ABSENT;
  }

  /** Returns how a container has ended most recently; empty if it has never ended. */
  static Optional<JsonObject> latestEnd(JsonObject container) {
    return container
        .map("state")
        .optionalMap("terminated")
        .or(() -> container.map("lastState").optionalMap("terminated"));
  }

  /** Returns the exit code of a terminated container, or -1 if it is missing. */
  static int exitCode(JsonObject end) {
    return end.integer("exitCode").orElse(-1);
  }

  /** Returns whether the latest run of a container that does not run had a planned end. */
  static boolean hasEndedAsPlanned(JsonObject container) {
    return latestEnd(container)
        .filter(
            end ->
                PodProblem.isPlannedEnd(
                    exitCode(end), text(end, "message"), restartsBefore(end, container)))
        .isPresent();
  }

  /**
   * Returns how often the container had been restarted before the run that has ended. The count in
   * the status belongs to the container whose ID the status has. That is already the next one while
   * it has been created but not started.
   */
  private static int restartsBefore(JsonObject end, JsonObject container) {
    int count = restartCount(container);
    boolean countsEndedRun =
        container.map("state").has("terminated")
            || end.text("containerID").filter(id -> container.has("containerID", id)).isPresent();
    return countsEndedRun ? count : Math.max(0, count - 1);
  }

  private static int restartCount(JsonObject container) {
    return container.integer("restartCount").orElse(0);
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
  private static boolean isKubeletUnreachable(JsonObject spec, JsonObject status) {
    return status.has("phase", "Unknown")
        || status.has("reason", "NodeLost")
        || condition(status, "Ready")
            .filter(ready -> !PodMapping.isTrue(ready))
            .filter(ready -> ready.has("status", "Unknown") || lacksCause(ready, spec, status))
            .isPresent();
  }

  /** Returns whether neither a container nor a readiness gate explains why a pod is unready. */
  private static boolean lacksCause(JsonObject unready, JsonObject spec, JsonObject status) {
    return condition(status, "ContainersReady").filter(PodMapping::isTrue).isPresent()
        && spec.objects("readinessGates")
            .allMatch(
                gate ->
                    condition(status, text(gate, "conditionType"))
                        .filter(passed -> PodMapping.isTrue(passed) && isEarlier(passed, unready))
                        .isPresent());
  }

  /**
   * Returns whether the first condition changed before the second; true if either time is missing.
   */
  private static boolean isEarlier(JsonObject one, JsonObject other) {
    Optional<Instant> first = PodMapping.transitionTime(one);
    Optional<Instant> second = PodMapping.transitionTime(other);
    return first.isEmpty() || second.isEmpty() || first.get().isBefore(second.get());
  }
}
