package io.acko.adapters.testkit.apiserver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.adapters.simulation.kubernetes.ContainerExit;
import io.acko.adapters.simulation.kubernetes.PodState;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ObjectNames;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Converts between a simulated pod's state and its Kubernetes status. */
final class PodStatusSerializer {
  private static final String READY = "Ready";

  private PodStatusSerializer() {}

  static JsonObject of(PodState state) {
    JsonObjectBuilder status = JsonObject.build().put("phase", phase(state));
    if (!state.address().isEmpty()) {
      status.put("podIP", state.address());
    }
    if (!state.node().isEmpty()) {
      status.put("hostIP", state.node());
    }
    return status
        .putUnlessEmpty("conditions", conditions(state))
        .putUnlessEmpty("initContainerStatuses", initContainers(state))
        .putUnlessEmpty("containerStatuses", containers(state))
        .build();
  }

  private static String phase(PodState state) {
    return hasContainers(state) ? "Running" : "Pending";
  }

  private static boolean hasContainers(PodState state) {
    return state.running()
        || (!state.waitingReason().isEmpty() && !state.equals(PodState.UNSCHEDULABLE));
  }

  private static List<JsonValue> conditions(PodState state) {
    List<JsonValue> conditions = new ArrayList<>();
    if (state.equals(PodState.UNSCHEDULABLE)) {
      conditions.add(condition("PodScheduled", /* isTrue= */ false, Optional.empty()));
    }
    if (state.ready() || state.notReadySince().isPresent()) {
      conditions.add(condition(READY, state.ready(), state.notReadySince()));
    }
    // When a Kubernetes node is lost, only the pod's Ready condition changes. ContainersReady and
    // the readiness gate are therefore reported as True.
    boolean containers = state.containersReady() || state.nodeUnreachable();
    if (state.running()) {
      conditions.add(condition("ContainersReady", containers, Optional.empty()));
    }
    if (state.gateOpen() || state.nodeUnreachable()) {
      conditions.add(condition(ObjectNames.READINESS_GATE, /* isTrue= */ true, Optional.empty()));
    }
    if (state.evicted()) {
      conditions.add(
          condition("DisruptionTarget", /* isTrue= */ true, Optional.empty())
              .with("reason", JsonValue.of("EvictionByEvictionAPI")));
    }
    return conditions;
  }

  private static JsonObject condition(String type, boolean isTrue, Optional<Instant> since) {
    return JsonObject.build()
        .put("type", type)
        .put("status", isTrue ? "True" : "False")
        .put("lastTransitionTime", since.map(PodStatusSerializer::time).map(JsonValue::of))
        .build();
  }

  private static List<JsonValue> initContainers(PodState state) {
    List<JsonValue> ended = new ArrayList<>();
    if (!state.configFiles().isEmpty()) {
      ended.add(completed(ObjectNames.INIT_CONTAINER, state.configFilesHash()));
    }
    if (state.volumesInitialized()) {
      ended.add(completed(ObjectNames.VOLUMES_CONTAINER, ""));
    }
    return ended;
  }

  private static JsonObject completed(String container, String message) {
    return JsonObject.build()
        .put("name", container)
        .put("ready", true)
        .put("state", ended(new ContainerExit(0, message)))
        .build();
  }

  private static List<JsonValue> containers(PodState state) {
    if (!hasContainers(state)) {
      return List.of();
    }
    JsonObjectBuilder server =
        JsonObject.build()
            .put("name", ObjectNames.SERVER_CONTAINER)
            .put("containerID", "simulated://" + state.address())
            .put("ready", state.containersReady())
            .put("restartCount", state.restarts());
    state.lastTermination().ifPresent(end -> server.put("lastState", ended(end)));
    return List.of(server.put("state", now(state)).build());
  }

  private static JsonObject now(PodState state) {
    if (state.running()) {
      return JsonObject.EMPTY.with("running", JsonObject.EMPTY);
    }
    String waitingReason = state.waitingReason();
    return JsonObject.EMPTY.with(
        "waiting",
        JsonObject.build()
            .put("reason", waitingReason.replaceAll(":.*", ""))
            .put("message", waitingReason.substring(waitingReason.lastIndexOf(':') + 1).strip())
            .build());
  }

  private static JsonObject ended(ContainerExit end) {
    return JsonObject.EMPTY.with(
        "terminated",
        JsonObject.build().put("exitCode", end.exitCode()).put("message", end.message()).build());
  }

  /** Parses a status written by a kubelet. */
  static PodState read(PodState live, JsonObject status) {
    boolean running = status.text("phase").equals(Optional.of("Running"));
    boolean ready = running && isTrue(status, READY);
    return new PodState(
        live.node(),
        status.text("podIP").orElse(live.address()),
        running,
        ready,
        isTrue(status, ObjectNames.READINESS_GATE),
        ready,
        ready ? Optional.empty() : since(status),
        "");
  }

  static boolean isGateOpen(JsonObject status) {
    return isTrue(status, ObjectNames.READINESS_GATE);
  }

  private static Optional<Instant> since(JsonObject status) {
    return condition(status, READY)
        .flatMap(condition -> condition.text("lastTransitionTime"))
        .map(text -> OffsetDateTime.parse(text).toInstant());
  }

  private static boolean isTrue(JsonObject status, String type) {
    return condition(status, type)
        .filter(condition -> condition.text("status").equals(Optional.of("True")))
        .isPresent();
  }

  private static Optional<JsonObject> condition(JsonObject status, String type) {
    return status.list("conditions").maps().stream()
        .filter(condition -> condition.text("type").equals(Optional.of(type)))
        .findFirst();
  }

  /** Kubernetes timestamps have a resolution of one second. */
  static String time(Instant instant) {
    return instant.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }
}
