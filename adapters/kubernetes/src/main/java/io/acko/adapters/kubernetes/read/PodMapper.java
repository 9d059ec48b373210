package io.acko.adapters.kubernetes.read;

import io.acko.domain.json.Timestamps;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.Ipv4;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.ObservedVolumeInit;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.HostIP;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts a Pod to an {@link ObservedPod}. Tolerates missing fields. */
public final class PodMapper {
  private static final int SERVICE_PORT = 3000;

  /**
   * The termination message of the init container. Group 1 is the hash of the configuration that it
   * copied, and group 2 holds the advertised addresses. Either group can be empty.
   */
  private static final Pattern INIT_REPORT = Pattern.compile("([0-9a-f]{16}|)((?: MY_\\S+)*)");

  private static final String REVISION_LABEL = "controller-revision-hash";

  private PodMapper() {}

  public static ObservedPod of(Pod pod) {
    ObjectMeta meta = pod.getMetadata();
    return new ObservedPod(
        meta.getName(),
        new Uid(meta.getUid()),
        new ResourceVersion(meta.getResourceVersion()),
        rack(meta),
        meta.getDeletionTimestamp() != null,
        isForceDeleted(pod),
        revision(pod),
        network(pod),
        containers(pod),
        readiness(pod),
        volumes(pod),
        refill(pod),
        annotation(meta, ObjectNames.MIGRATION_HOLD).map(ObservedPod::parseHold),
        time(meta.getCreationTimestamp()),
        Objects.requireNonNullElse(meta.getLabels(), Map.of()));
  }

  private static ObservedPod.Revision revision(Pod pod) {
    ObjectMeta meta = pod.getMetadata();
    return new ObservedPod.Revision(
        nonEmpty(text(meta.getLabels(), REVISION_LABEL)),
        server(pod).map(Container::getImage).orElse(""),
        ConfigHash.of(name -> annotation(meta, name), copiedConfigHash(pod)),
        text(meta.getAnnotations(), ObjectNames.POD_SPEC_HASH),
        text(meta.getAnnotations(), ObjectNames.TEMPLATE_HASH),
        text(meta.getAnnotations(), ObjectNames.BLOCKED_NODES),
        text(meta.getAnnotations(), ObjectNames.CUSTOM_METADATA),
        server(pod).map(Container::getVolumeMounts).orElse(List.of()).stream()
            .map(PodMapper::mount)
            .toList());
  }

  private static ObservedPod.Mount mount(VolumeMount mount) {
    return new ObservedPod.Mount(
        Objects.toString(mount.getMountPath(), ""),
        Objects.toString(mount.getName(), ""),
        Objects.toString(mount.getSubPath(), "") + Objects.toString(mount.getSubPathExpr(), ""));
  }

  private static ObservedPod.Network network(Pod pod) {
    return new ObservedPod.Network(
        Optional.ofNullable(pod.getSpec()).map(PodSpec::getNodeName).flatMap(PodMapper::nonEmpty),
        address(pod, PodStatus::getPodIP, status -> status.getPodIPs().stream().map(PodIP::getIp)),
        address(
            pod, PodStatus::getHostIP, status -> status.getHostIPs().stream().map(HostIP::getIp)),
        server(pod).flatMap(server -> port(server, "service")).orElse(SERVICE_PORT),
        server(pod).flatMap(server -> port(server, ObjectNames.ADMIN_PORT)),
        hasAddressVolume(pod),
        initReport(pod)
            .flatMap(report -> nonEmpty(report.group(2).strip()))
            .or(() -> annotation(pod.getMetadata(), ObjectNames.ADVERTISED_ADDRESSES)));
  }

  private static Optional<String> address(
      Pod pod, Function<PodStatus, String> primary, Function<PodStatus, Stream<String>> all) {
    return Ipv4.preferred(
        Stream.concat(
                status(pod, primary).stream(), Stream.ofNullable(pod.getStatus()).flatMap(all))
            .filter(Objects::nonNull)
            .toList());
  }

  private static ObservedPod.Containers containers(Pod pod) {
    return new ObservedPod.Containers(
        ContainerStateMapper.of(pod),
        PodProblemMapper.of(pod),
        containerRunId(pod),
        AppliedSettings.of(name -> annotation(pod.getMetadata(), name), copiedConfigHash(pod)),
        reportedMissingData(pod));
  }

  private static boolean reportedMissingData(Pod pod) {
    return Stream.ofNullable(pod.getStatus())
        .flatMap(status -> status.getContainerStatuses().stream())
        .filter(container -> ObjectNames.SERVER_CONTAINER.equals(container.getName()))
        .flatMap(container -> Stream.of(container.getState(), container.getLastState()))
        .filter(Objects::nonNull)
        .flatMap(state -> Stream.ofNullable(state.getTerminated()))
        .findFirst()
        .map(ContainerStateTerminated::getMessage)
        .filter(message -> message.startsWith(PodProblem.DATA_MISSING))
        .isPresent();
  }

  private static ObservedPod.Readiness readiness(Pod pod) {
    Optional<PodCondition> ready = condition(pod, "Ready");
    Optional<String> gate = annotation(pod.getMetadata(), ObjectNames.READINESS_GATE_STATE);
    return new ObservedPod.Readiness(
        status(pod, PodStatus::getPhase).equals(Optional.of("Running"))
            && ready.filter(PodMapper::isTrue).isPresent(),
        ready
            .filter(condition -> !isTrue(condition))
            .flatMap(condition -> time(condition.getLastTransitionTime())),
        isGated(pod) || gate.isPresent(),
        condition(pod, ObjectNames.READINESS_GATE).filter(PodMapper::isTrue).isPresent(),
        gate.equals(Optional.of(ObjectNames.GATE_OPEN)),
        isEvicted(pod));
  }

  /** Returns whether the pod is deleted without a grace period although its server may run. */
  public static boolean isKilled(Pod pod) {
    return isForceDeleted(pod) && !ContainerStateMapper.of(pod).isKnownToBeDown();
  }

  private static boolean isForceDeleted(Pod pod) {
    return Long.valueOf(0).equals(pod.getMetadata().getDeletionGracePeriodSeconds());
  }

  /** Returns whether the eviction API has admitted the removal of the pod. */
  public static boolean isEvicted(Pod pod) {
    return condition(pod, "DisruptionTarget")
        .filter(PodMapper::isTrue)
        .filter(target -> "EvictionByEvictionAPI".equals(target.getReason()))
        .isPresent();
  }

  private static boolean hasAddressVolume(Pod pod) {
    return pod.getSpec() != null
        && pod.getSpec().getVolumes().stream()
            .anyMatch(volume -> ObjectNames.ADVERTISED_VOLUME.equals(volume.getName()));
  }

  /**
   * Returns the state of the volume initialization; empty if the pod has no volume init ID
   * annotation.
   */
  private static Optional<ObservedVolumeInit> volumes(Pod pod) {
    Map<String, String> annotations = pod.getMetadata().getAnnotations();
    String mark = text(annotations, ObjectNames.VOLUME_INIT_ID);
    if (mark.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new ObservedVolumeInit(
            mark,
            text(annotations, ObjectNames.VOLUME_INIT_COMMAND),
            successfulTermination(pod, ObjectNames.VOLUMES_CONTAINER).isPresent(),
            time(pod.getMetadata().getCreationTimestamp())));
  }

  /**
   * Returns the state of a refill, which is a restart with emptied storage. The result is empty if
   * the pod has no init container for refills.
   */
  private static Optional<ObservedRefill> refill(Pod pod) {
    return Stream.ofNullable(pod.getSpec())
        .flatMap(spec -> spec.getInitContainers().stream())
        .filter(container -> ObjectNames.REFILL_CONTAINER.equals(container.getName()))
        .findFirst()
        .map(
            container ->
                new ObservedRefill(
                    text(pod.getMetadata().getAnnotations(), ObjectNames.REFILL_COMMAND),
                    successfulTermination(pod, container.getName())
                        .map(ended -> Objects.requireNonNullElse(ended.getMessage(), ""))));
  }

  private static String copiedConfigHash(Pod pod) {
    return initReport(pod).map(report -> report.group(1)).orElse("");
  }

  private static Optional<Matcher> initReport(Pod pod) {
    return successfulTermination(pod, ObjectNames.INIT_CONTAINER)
        .map(ContainerStateTerminated::getMessage)
        .map(INIT_REPORT::matcher)
        .filter(Matcher::matches);
  }

  private static Optional<ContainerStateTerminated> successfulTermination(
      Pod pod, String initContainer) {
    return Stream.ofNullable(pod.getStatus())
        .flatMap(status -> status.getInitContainerStatuses().stream())
        .filter(container -> initContainer.equals(container.getName()))
        .flatMap(container -> Stream.ofNullable(container.getState()))
        .flatMap(state -> Stream.ofNullable(state.getTerminated()))
        .filter(ended -> Integer.valueOf(0).equals(ended.getExitCode()))
        .findFirst();
  }

  private static Optional<String> annotation(ObjectMeta meta, String name) {
    return nonEmpty(text(meta.getAnnotations(), name));
  }

  private static Optional<String> nonEmpty(String text) {
    return Optional.of(text).filter(value -> !value.isEmpty());
  }

  private static boolean isGated(Pod pod) {
    return pod.getSpec() != null
        && pod.getSpec().getReadinessGates().stream()
            .anyMatch(gate -> ObjectNames.READINESS_GATE.equals(gate.getConditionType()));
  }

  static Optional<PodCondition> condition(Pod pod, String type) {
    return pod.getStatus() == null
        ? Optional.empty()
        : pod.getStatus().getConditions().stream()
            .filter(condition -> type.equals(condition.getType()))
            .findFirst();
  }

  static boolean isTrue(PodCondition condition) {
    return "True".equals(condition.getStatus());
  }

  /** Returns the container ID of the Aerospike server, which changes at each start. */
  private static Optional<String> containerRunId(Pod pod) {
    return pod.getStatus() == null
        ? Optional.empty()
        : pod.getStatus().getContainerStatuses().stream()
            .filter(container -> ObjectNames.SERVER_CONTAINER.equals(container.getName()))
            .flatMap(container -> Optional.ofNullable(container.getContainerID()).stream())
            .findFirst()
            .flatMap(PodMapper::nonEmpty);
  }

  private static Optional<Container> server(Pod pod) {
    return pod.getSpec() == null
        ? Optional.empty()
        : pod.getSpec().getContainers().stream()
            .filter(container -> ObjectNames.SERVER_CONTAINER.equals(container.getName()))
            .findFirst();
  }

  private static Optional<Integer> port(Container server, String name) {
    return server.getPorts().stream()
        .filter(port -> name.equals(port.getName()))
        .map(ContainerPort::getContainerPort)
        .filter(Objects::nonNull)
        .findFirst();
  }

  private static int rack(ObjectMeta meta) {
    String label = text(meta.getLabels(), ObjectNames.RACK_LABEL);
    return label.matches("\\d{1,9}") ? Integer.parseInt(label) : 0;
  }

  private static Optional<String> status(Pod pod, Function<PodStatus, String> of) {
    return Optional.ofNullable(pod.getStatus()).map(of).flatMap(PodMapper::nonEmpty);
  }

  private static String text(Map<String, String> map, String key) {
    return Optional.ofNullable(map).map(entries -> entries.get(key)).orElse("");
  }

  public static Optional<Instant> time(String text) {
    return Optional.ofNullable(text).flatMap(Timestamps::parse);
  }
}
