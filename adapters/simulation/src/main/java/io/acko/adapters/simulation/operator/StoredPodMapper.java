package io.acko.adapters.simulation.operator;

import io.acko.adapters.simulation.kubernetes.PodFiles;
import io.acko.adapters.simulation.kubernetes.PodState;
import io.acko.adapters.simulation.kubernetes.RefillContainer;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.ObservedVolumeInit;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ObjectNames;
import java.util.Optional;
import java.util.function.Function;

/** Converts a stored pod to the domain model. */
final class StoredPodMapper {
  private static final int SERVICE_PORT = 3000;
  private static final Function<StoredObject, ObservedPod> SEEN = StoredPodMapper::seen;

  private StoredPodMapper() {}

  static ObservedPod of(StoredObject pod) {
    return pod.as(SEEN);
  }

  private static ObservedPod.Mount mount(JsonObject mount) {
    return new ObservedPod.Mount(
        mount.text("mountPath").orElse(""),
        mount.text("name").orElse(""),
        mount.text("subPath").orElse("") + mount.text("subPathExpr").orElse(""));
  }

  private static ObservedPod seen(StoredObject pod) {
    PodState state = pod.pod();
    JsonObject server = server(pod);
    return new ObservedPod(
        pod.key().name(),
        pod.uid(),
        pod.resourceVersion(),
        pod.label(ObjectNames.RACK_LABEL).flatMap(text -> JsonValue.of(text).asInteger()).orElse(0),
        pod.terminating(),
        /* forceDeleted= */ false,
        new ObservedPod.Revision(
            pod.label("controller-revision-hash"),
            server.text("image").orElse(""),
            ConfigHash.of(pod::annotation, state.configFilesHash()),
            pod.annotation(ObjectNames.POD_SPEC_HASH).orElse(""),
            pod.annotation(ObjectNames.TEMPLATE_HASH).orElse(""),
            pod.annotation(ObjectNames.BLOCKED_NODES).orElse(""),
            pod.annotation(ObjectNames.CUSTOM_METADATA).orElse(""),
            server.list("volumeMounts").maps().stream().map(StoredPodMapper::mount).toList()),
        new ObservedPod.Network(
            nonEmpty(state.node()),
            nonEmpty(state.address()),
            nonEmpty(state.node()),
            port(server, "service").orElse(SERVICE_PORT),
            port(server, ObjectNames.ADMIN_PORT),
            hasAddressVolume(pod),
            nonEmpty(PodFiles.addresses(pod, state.configFiles()))),
        new ObservedPod.Containers(
            server(state),
            PodProblem.ofAddresses(nonEmpty(state.address()).stream().toList())
                .or(() -> problem(pod)),
            // The simulator gives each run a new IP, so the IP identifies the run.
            nonEmpty(state.address()),
            AppliedSettings.of(pod::annotation, state.configFilesHash()),
            state.reportedMissingData()),
        new ObservedPod.Readiness(
            state.ready(),
            state.notReadySince(),
            isGated(pod),
            state.gateOpen(),
            pod.annotation(ObjectNames.READINESS_GATE_STATE)
                .equals(Optional.of(ObjectNames.GATE_OPEN)),
            state.evicted()),
        pod.annotation(ObjectNames.VOLUME_INIT_ID)
            .map(
                mark ->
                    new ObservedVolumeInit(
                        mark,
                        pod.annotation(ObjectNames.VOLUME_INIT_COMMAND).orElse(""),
                        state.volumesInitialized(),
                        Optional.of(pod.createdAt()))),
        RefillContainer.of(pod)
            .map(container -> new ObservedRefill(container.command(), state.refillReport())),
        pod.annotation(ObjectNames.MIGRATION_HOLD).map(ObservedPod::parseHold),
        Optional.of(pod.createdAt()),
        pod.written().map("metadata").map("labels").texts());
  }

  private static Optional<PodProblem> problem(StoredObject pod) {
    PodState state = pod.pod();
    if (state.containersReady() && pod.hasCrashingExporter()) {
      return Optional.of(PodProblem.terminated(ObjectNames.EXPORTER_CONTAINER, "Error", 2, ""));
    }
    boolean pullFailed = state.waitingReason().equals(PodState.PULL_FAILED);
    if (state.waitingReason().isEmpty() || pullFailed || hasEndedAsPlanned(state)) {
      return pod.unpullableContainer()
          .filter(_ -> state.running() || pullFailed)
          .flatMap(
              container ->
                  PodProblem.waiting(
                      container.text("name").orElse(""),
                      container.text("image").orElse(""),
                      PodState.PULL_FAILED,
                      ""));
    }
    return Optional.of(
        state
            .lastTermination()
            .map(
                end ->
                    PodProblem.terminated(
                        ObjectNames.SERVER_CONTAINER, "Error", end.exitCode(), end.message()))
            .orElseGet(() -> PodProblem.ofPod(state.waitingReason(), "")));
  }

  private static boolean hasEndedAsPlanned(PodState state) {
    return state
        .lastTermination()
        .filter(end -> PodProblem.isPlannedEnd(end.exitCode(), end.message(), state.restarts()))
        .isPresent();
  }

  private static Optional<String> nonEmpty(String text) {
    return Optional.of(text).filter(value -> !value.isEmpty());
  }

  private static boolean hasAddressVolume(StoredObject pod) {
    return pod.spec().list("volumes").maps().stream()
        .anyMatch(one -> one.text("name").equals(Optional.of(ObjectNames.ADVERTISED_VOLUME)));
  }

  private static boolean isGated(StoredObject pod) {
    return pod.annotation(ObjectNames.READINESS_GATE_STATE).isPresent()
        || pod.spec().list("readinessGates").maps().stream()
            .anyMatch(
                gate -> gate.text("conditionType").equals(Optional.of(ObjectNames.READINESS_GATE)));
  }

  private static ServerContainerState server(PodState state) {
    // Kubernetes only marks the pods of a lost node as unready. If the containers were not ready
    // before, the status of the pod does not show that its node is lost.
    if (state.nodeUnreachable() && state.containersReady()) {
      return ServerContainerState.UNKNOWN;
    }
    if (state.running()) {
      return state.containersReady() ? ServerContainerState.READY : ServerContainerState.RUNNING;
    }
    return state.node().isEmpty()
            || state.waitingReason().isEmpty()
            || state.waitingReason().equals(PodState.PULL_FAILED)
            || hasEndedAsPlanned(state)
        ? ServerContainerState.ABSENT
        : ServerContainerState.ENDED;
  }

  private static JsonObject server(StoredObject pod) {
    return pod.spec().list("containers").maps().stream()
        .filter(one -> one.text("name").equals(Optional.of(ObjectNames.SERVER_CONTAINER)))
        .findFirst()
        .orElse(JsonObject.EMPTY);
  }

  private static Optional<Integer> port(JsonObject server, String name) {
    return server.list("ports").maps().stream()
        .filter(port -> port.text("name").equals(Optional.of(name)))
        .findFirst()
        .flatMap(port -> port.get("containerPort"))
        .flatMap(JsonValue::asInteger);
  }
}
