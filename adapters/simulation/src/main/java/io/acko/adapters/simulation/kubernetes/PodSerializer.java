package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.spec.ObjectNames;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Describes a simulated pod with the fields that a real API server and kubelet report. It draws no
 * conclusions from them, so that the operator's own mapping of pods decides what they mean.
 *
 * <p>The result is a tree that shares the spec with the stored pod. No text is printed or parsed.
 */
public final class PodSerializer {
  /** How the exporter ends when it panics. */
  private static final ContainerExit EXPORTER_PANIC = new ContainerExit(2, "");

  private final StoredObject pod;
  private final PodState state;
  private final ChronoUnit resolution;

  /** The container whose image the kubelet has failed to pull. */
  private final Optional<JsonObject> unpulled;

  private final boolean exporterCrashes;

  private PodSerializer(StoredObject pod, ChronoUnit resolution) {
    this.pod = pod;
    this.state = pod.pod();
    this.resolution = resolution;
    this.unpulled =
        hasRun() || state.waitingReason().equals(PodState.PULL_FAILED)
            ? pod.unpullableContainer()
            : Optional.empty();
    this.exporterCrashes = state.containersReady() && pod.hasCrashingExporter();
  }

  /** Returns the whole pod. Its times are exact, unlike those of a real API server. */
  public static JsonObject of(StoredObject pod) {
    JsonObject body = pod.body();
    JsonObject metadata =
        body.map("metadata")
            .with("name", JsonValue.of(pod.key().name()))
            .with("creationTimestamp", JsonValue.of(pod.createdAt().toString()));
    String node = pod.pod().node();
    return body.with("metadata", metadata)
        .with("spec", node.isEmpty() ? pod.spec() : pod.spec().with("nodeName", JsonValue.of(node)))
        .with("status", status(pod, ChronoUnit.NANOS));
  }

  /** Returns the status of a pod, with its times truncated to the resolution. */
  public static JsonObject status(StoredObject pod, ChronoUnit resolution) {
    return new PodSerializer(pod, resolution).podStatus();
  }

  private JsonObject podStatus() {
    Optional<String> sysctl = pod.forbiddenSysctl();
    if (sysctl.isPresent() && !state.isUnschedulable()) {
      // A kubelet reports nothing about a pod before it has decided whether to admit that pod.
      return state.isRefused() ? refusal(sysctl.get()) : JsonObject.of("phase", "Pending");
    }
    return JsonObject.build()
        .put("phase", hasRun() ? "Running" : "Pending")
        .putText("podIP", nonEmpty(state.address()))
        .putText("hostIP", nonEmpty(state.node()))
        .putUnlessEmpty("conditions", conditions())
        .putUnlessEmpty("initContainerStatuses", initContainers())
        .putUnlessEmpty("containerStatuses", containers())
        .build();
  }

  private static JsonObject refusal(String sysctl) {
    return JsonObject.build()
        .put("phase", "Failed")
        .put("reason", PodState.SYSCTL_FORBIDDEN)
        .put("message", "Pod was rejected: forbidden sysctl: \"" + sysctl + "\" not allowlisted")
        .build();
  }

  private boolean hasRun() {
    return state.running() || state.terminations() > 0;
  }

  private List<JsonObject> conditions() {
    List<JsonObject> conditions = new ArrayList<>();
    if (state.isUnschedulable()) {
      conditions.add(
          condition("PodScheduled", /* isTrue= */ false)
              .put("reason", PodState.UNSCHEDULABLE.waitingReason())
              .putText(
                  "message",
                  Optional.of("node(s) didn't match pod anti-affinity rules")
                      .filter(
                          _ -> state.waitingReason().equals(PodState.KEPT_APART.waitingReason())))
              .build());
    }
    Optional<String> unreadySince = state.notReadySince().map(this::time);
    if (state.ready() || unreadySince.isPresent()) {
      conditions.add(
          condition("Ready", state.ready()).putText("lastTransitionTime", unreadySince).build());
    }
    // When a Kubernetes node is lost, only Ready changes. The other conditions keep their values.
    if (hasRun()) {
      boolean allReady = state.containersReady() && unpulled.isEmpty() && !exporterCrashes;
      conditions.add(condition("ContainersReady", allReady).build());
    }
    if (state.gateOpen()) {
      // The model does not record when the gate opened. If a kubelet is reachable and still reports
      // an unready pod, the gate has not opened before the pod became unready.
      conditions.add(
          condition(ObjectNames.READINESS_GATE, /* isTrue= */ true)
              .putText("lastTransitionTime", unreadySince.filter(_ -> !state.nodeUnreachable()))
              .build());
    }
    if (state.resize().filter(PendingResize::isDeferred).isPresent()) {
      conditions.add(
          condition("PodResizePending", /* isTrue= */ true)
              .put("reason", "Deferred")
              .put("message", "Node didn't have enough resource")
              .build());
    }
    if (state.evicted()) {
      conditions.add(
          condition("DisruptionTarget", /* isTrue= */ true)
              .put("reason", "EvictionByEvictionAPI")
              .build());
    }
    return conditions;
  }

  private static JsonObjectBuilder condition(String type, boolean isTrue) {
    return JsonObject.build().put("type", type).put("status", isTrue ? "True" : "False");
  }

  private List<JsonObject> initContainers() {
    List<JsonObject> containers = new ArrayList<>();
    state
        .confReport()
        .ifPresent(report -> containers.add(completed(ObjectNames.INIT_CONTAINER, report)));
    if (state.volumesInitialized()) {
      containers.add(completed(ObjectNames.VOLUMES_CONTAINER, ""));
    }
    state
        .refillReport()
        .ifPresent(report -> containers.add(completed(ObjectNames.REFILL_CONTAINER, report)));
    unpulledAmong("initContainers").ifPresent(containers::add);
    return containers;
  }

  private static JsonObject completed(String name, String message) {
    return container(name, /* isReady= */ true)
        .put("state", terminated(new ContainerExit(0, message), Optional.empty()))
        .build();
  }

  private List<JsonObject> containers() {
    List<JsonObject> containers = new ArrayList<>();
    if (hasRun()) {
      containers.add(server());
    }
    if (exporterCrashes) {
      containers.add(
          container(ObjectNames.EXPORTER_CONTAINER, /* isReady= */ false)
              .put("state", waiting(PodProblem.CRASH_LOOP))
              .put("lastState", terminated(EXPORTER_PANIC, Optional.empty()))
              .build());
    }
    unpulledAmong("containers").ifPresent(containers::add);
    return containers;
  }

  /** Returns the status of the container without an image, if it is in this list of the spec. */
  private Optional<JsonObject> unpulledAmong(String list) {
    return unpulled
        .filter(declared -> pod.spec().objects(list).anyMatch(declared::equals))
        .map(
            declared ->
                container(declared.text("name").orElse(""), /* isReady= */ false)
                    .put("state", waiting(PodState.PULL_FAILED))
                    .build());
  }

  /** The status keeps the ID of a container that has ended until the next container starts. */
  private JsonObject server() {
    JsonObjectBuilder server =
        container(ObjectNames.SERVER_CONTAINER, state.containersReady())
            .put("containerID", containerId(state.restarts()))
            .put("restartCount", state.restarts())
            .put("resources", PendingResize.inEffect(pod));
    Optional<String> endedId = Optional.of(containerId(state.terminations() - 1));
    Optional<JsonObject> end = state.lastTermination().map(exit -> terminated(exit, endedId));
    if (state.running()) {
      server.put("state", JsonObject.of("running", JsonObject.EMPTY)).put("lastState", end);
    } else if (state.waitingReason().startsWith(PodProblem.CRASH_LOOP)) {
      server.put("state", waiting(PodProblem.CRASH_LOOP)).put("lastState", end);
    } else {
      server.put("state", end);
    }
    return server.build();
  }

  /** Returns the ID of the server container that runs after this many restarts. */
  private String containerId(int restarts) {
    return "simulated://" + pod.uid().text() + "-" + restarts;
  }

  private static JsonObjectBuilder container(String name, boolean isReady) {
    return JsonObject.build().put("name", name).put("ready", isReady);
  }

  private static JsonObject waiting(String reason) {
    return JsonObject.of("waiting", JsonObject.of("reason", reason));
  }

  private static JsonObject terminated(ContainerExit end, Optional<String> containerId) {
    return JsonObject.of(
        "terminated",
        JsonObject.build()
            .put("exitCode", end.exitCode())
            .put("reason", end.exitCode() == 0 ? "Completed" : "Error")
            .putText("message", nonEmpty(end.message()))
            .putText("containerID", containerId)
            .build());
  }

  private String time(Instant instant) {
    return instant.truncatedTo(resolution).toString();
  }

  private static Optional<String> nonEmpty(String text) {
    return Optional.of(text).filter(value -> !value.isEmpty());
  }
}
