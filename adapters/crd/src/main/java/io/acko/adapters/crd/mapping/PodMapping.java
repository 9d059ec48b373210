package io.acko.adapters.crd.mapping;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.Timestamps;
import io.acko.domain.manifest.AgentRuntime;
import io.acko.domain.manifest.OlderScripts;
import io.acko.domain.manifest.ServerProbes;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.Ipv4;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.ObservedVolumeInit;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.PodSize;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts a pod to an {@link ObservedPod}. Tolerates missing fields.
 *
 * <p>The operator and the simulator both use this class, so a simulation also tests how the status
 * of a pod is interpreted.
 */
public final class PodMapping {
  private static final int SERVICE_PORT = 3000;

  /**
   * The termination message of the init container. Group 1 is the hash of the configuration that it
   * copied, and group 2 holds the advertised addresses. Either group can be empty.
   */
  private static final Pattern INIT_REPORT = Pattern.compile("([0-9a-f]{16}|)((?: MY_\\S+)*)");

  private static final Pattern RACK_ID = Pattern.compile("\\d{1,9}");
  private static final String REVISION_LABEL = "controller-revision-hash";

  private final JsonObject metadata;
  private final JsonObject spec;
  private final JsonObject status;

  /** The server container in the spec; empty if the pod has none. */
  private final JsonObject server;

  private final Optional<Matcher> initReport;
  private final PodSize size;

  private PodMapping(JsonObject pod) {
    metadata = pod.map("metadata");
    spec = pod.map("spec");
    status = pod.map("status");
    size = PodSize.read(pod);
    server = named(spec, "containers", ObjectNames.SERVER_CONTAINER).orElse(JsonObject.EMPTY);
    initReport =
        messageOfSuccess(ObjectNames.INIT_CONTAINER)
            .map(INIT_REPORT::matcher)
            .filter(Matcher::matches);
  }

  /** Converts a pod that the Kubernetes client has received. */
  public static ObservedPod read(Pod pod) {
    return read(JsonConverter.fromModel(pod));
  }

  /** Converts a pod in the JSON form of the API server. */
  public static ObservedPod read(JsonObject pod) {
    return new PodMapping(pod).observed();
  }

  private ObservedPod observed() {
    Optional<Instant> created = time(metadata, "creationTimestamp");
    return new ObservedPod(
        text(metadata, "name"),
        new Uid(text(metadata, "uid")),
        new ResourceVersion(text(metadata, "resourceVersion")),
        rack(),
        metadata.has("deletionTimestamp"),
        metadata.has("deletionGracePeriodSeconds", "0"),
        revision(),
        network(),
        containers(),
        readiness(),
        volumes(created),
        refill(),
        annotation(ObjectNames.MIGRATION_HOLD).map(ObservedPod::parseHold),
        created,
        metadata.map("labels").texts(),
        size);
  }

  private int rack() {
    String label = text(metadata.map("labels"), ObjectNames.RACK_LABEL);
    return RACK_ID.matcher(label).matches() ? Integer.parseInt(label) : 0;
  }

  private ObservedPod.Revision revision() {
    return new ObservedPod.Revision(
        metadata.map("labels").nonEmptyText(REVISION_LABEL),
        text(server, "image"),
        ConfigHash.of(this::annotation, copiedConfigHash()),
        annotation(ObjectNames.POD_SPEC_HASH).orElse(""),
        annotation(ObjectNames.TEMPLATE_HASH).orElse(""),
        annotation(ObjectNames.BLOCKED_NODES).orElse(""),
        annotation(ObjectNames.CUSTOM_METADATA).orElse(""),
        server.objects("volumeMounts").map(PodMapping::mount).toList());
  }

  private static ObservedPod.Mount mount(JsonObject mount) {
    return new ObservedPod.Mount(
        text(mount, "mountPath"),
        text(mount, "name"),
        text(mount, "subPath") + text(mount, "subPathExpr"));
  }

  private ObservedPod.Network network() {
    return new ObservedPod.Network(
        spec.nonEmptyText("nodeName"),
        Ipv4.preferred(addresses(status, "podIP")),
        Ipv4.preferred(addresses(status, "hostIP")),
        port("service").orElse(SERVICE_PORT),
        port(ObjectNames.ADMIN_PORT),
        named(spec, "volumes", ObjectNames.ADVERTISED_VOLUME).isPresent(),
        initReport
            .map(report -> report.group(2).strip())
            .filter(addresses -> !addresses.isEmpty())
            .or(() -> annotation(ObjectNames.ADVERTISED_ADDRESSES)));
  }

  /** Returns the address in {@code podIP} or {@code hostIP}, and then those in its plural field. */
  static List<String> addresses(JsonObject status, String field) {
    return Stream.concat(
            status.nonEmptyText(field).stream(),
            status.objects(field + "s").flatMap(address -> address.text("ip").stream()))
        .toList();
  }

  private Optional<Integer> port(String name) {
    return named(server, "ports", name).flatMap(port -> port.integer("containerPort"));
  }

  private ObservedPod.Containers containers() {
    JsonObject container = ContainerStateMapping.serverIn(status).orElse(JsonObject.EMPTY);
    boolean reportedMissingData =
        ContainerStateMapping.latestEnd(container)
            .filter(end -> text(end, "message").startsWith(PodProblem.DATA_MISSING))
            .isPresent();
    return new ObservedPod.Containers(
        ContainerStateMapping.of(spec, status),
        PodProblemMapping.of(spec, status),
        // The container ID changes at each start, so it identifies a run of the server.
        container.nonEmptyText("containerID"),
        AppliedSettings.of(this::annotation, copiedConfigHash()),
        reportedMissingData,
        AgentRuntime.isIn(spec) || named(server, "env", OlderScripts.SURPLUS_VARIABLE).isPresent(),
        ServerProbes.sparesWaitingServer(server),
        !AgentRuntime.isIn(spec)
            || AgentRuntime.fitsIn(
                Stream.of("initContainers", "containers")
                    .flatMap(spec::objects)
                    .map(one -> one.map("resources"))),
        Math.max(0, container.integer("restartCount").orElse(0) - (reportedMissingData ? 1 : 0)));
  }

  private ObservedPod.Readiness readiness() {
    Optional<JsonObject> ready = condition(status, "Ready");
    Optional<String> gate = annotation(ObjectNames.READINESS_GATE_STATE);
    return new ObservedPod.Readiness(
        status.has("phase", "Running") && ready.filter(PodMapping::isTrue).isPresent(),
        ready.filter(condition -> !isTrue(condition)).flatMap(PodMapping::transitionTime),
        isGated() || gate.isPresent(),
        condition(status, ObjectNames.READINESS_GATE).filter(PodMapping::isTrue).isPresent(),
        gate.equals(Optional.of(ObjectNames.GATE_OPEN)),
        isEvicted());
  }

  private boolean isGated() {
    return spec.objects("readinessGates")
        .anyMatch(gate -> gate.has("conditionType", ObjectNames.READINESS_GATE));
  }

  /** Returns whether the eviction API has admitted the removal of the pod. */
  private boolean isEvicted() {
    return condition(status, "DisruptionTarget")
        .filter(target -> isTrue(target) && target.has("reason", "EvictionByEvictionAPI"))
        .isPresent();
  }

  /**
   * Returns the state of the volume initialization; empty if the pod has no volume init ID
   * annotation.
   */
  private Optional<ObservedVolumeInit> volumes(Optional<Instant> created) {
    return annotation(ObjectNames.VOLUME_INIT_ID)
        .map(
            mark ->
                new ObservedVolumeInit(
                    mark,
                    annotation(ObjectNames.VOLUME_INIT_COMMAND).orElse(""),
                    messageOfSuccess(ObjectNames.VOLUMES_CONTAINER).isPresent(),
                    created));
  }

  /**
   * Returns the state of a refill, which is a restart with emptied storage. The result is empty if
   * the pod has no init container for refills.
   */
  private Optional<ObservedRefill> refill() {
    return named(spec, "initContainers", ObjectNames.REFILL_CONTAINER)
        .map(
            _ ->
                new ObservedRefill(
                    annotation(ObjectNames.REFILL_COMMAND).orElse(""),
                    messageOfSuccess(ObjectNames.REFILL_CONTAINER)));
  }

  private String copiedConfigHash() {
    return initReport.map(report -> report.group(1)).orElse("");
  }

  /** Returns the termination message of an init container; absent unless it has succeeded. */
  private Optional<String> messageOfSuccess(String initContainer) {
    return named(status, "initContainerStatuses", initContainer)
        .flatMap(container -> container.map("state").optionalMap("terminated"))
        .filter(end -> ContainerStateMapping.exitCode(end) == 0)
        .map(end -> text(end, "message"));
  }

  private Optional<String> annotation(String name) {
    return metadata.map("annotations").nonEmptyText(name);
  }

  /** Returns the item with this name from a list, such as the containers of a spec. */
  static Optional<JsonObject> named(JsonObject parent, String list, String name) {
    return parent.objects(list).filter(item -> item.has("name", name)).findFirst();
  }

  static Optional<JsonObject> condition(JsonObject status, String type) {
    return status.objects("conditions").filter(one -> one.has("type", type)).findFirst();
  }

  static boolean isTrue(JsonObject condition) {
    return condition.has("status", "True");
  }

  static Optional<Instant> transitionTime(JsonObject condition) {
    return time(condition, "lastTransitionTime");
  }

  /** Returns a field, or an empty string if it is missing. */
  static String text(JsonObject object, String field) {
    return object.text(field).orElse("");
  }

  private static Optional<Instant> time(JsonObject object, String field) {
    return object.text(field).flatMap(Timestamps::parse);
  }
}
