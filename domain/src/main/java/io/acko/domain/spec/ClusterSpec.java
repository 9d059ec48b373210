package io.acko.domain.spec;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The spec of an AerospikeCluster, parsed after the template merge.
 *
 * <p>Parsing never fails. A malformed value is read as absent or as its default, and the validation
 * rules report it. Fields that are accepted for compatibility and have no effect are not parsed.
 *
 * @param size the number of pods over all racks; 0 if the size is not set, for example before the
 *     template is merged
 * @param aerospikeConfig the server configuration, which is free-form
 * @param enableDynamicConfigUpdate as written; see {@link #updatesDynamically}
 * @param rollingUpdateBatchSize the top-level field; see {@link #restartBatch()}
 * @param maxUnavailable a number or a percentage, passed through to the PDB
 * @param blockedNodes {@code k8sNodeBlockList}: Kubernetes nodes that must not run a pod
 * @param operation the first entry of {@code spec.operations}; validation allows only one
 * @param maintenanceWindows the valid windows; absent if disruptions are allowed at any time
 * @param hasAccessControl whether {@code aerospikeAccessControl} is set, which CE does not support
 * @param templateName {@code templateRef.name}
 * @param document the JSON that was parsed, for the template merge, validation, hashing and {@code
 *     status.appliedSpec}; an architecture test limits who may read it
 * @param derived the results of each {@link SpecFunction} that has been applied to this spec
 */
public record ClusterSpec(
    int size,
    String image,
    Optional<JsonObject> aerospikeConfig,
    Optional<Boolean> enableDynamicConfigUpdate,
    RackConfig rackConfig,
    Storage storage,
    PodSettings pod,
    NetworkSettings networking,
    MonitoringSettings monitoring,
    Optional<IntOrPercent> rollingUpdateBatchSize,
    boolean disruptionBudgetDisabled,
    Optional<JsonValue> maxUnavailable,
    SortedSet<String> blockedNodes,
    Optional<OnDemandOperation> operation,
    Optional<List<MaintenanceWindow>> maintenanceWindows,
    boolean paused,
    LifecycleSettings lifecycle,
    Optional<BootstrapSettings> bootstrap,
    CircuitBreakerOverrides circuitBreaker,
    boolean hasAccessControl,
    boolean skipWorkDirValidate,
    Optional<String> templateName,
    JsonObject document,
    Memo<SpecFunction<?, ?>, Memo<?, ?>> derived) {

  /** The maximum cluster size of Community Edition. */
  public static final int MAX_SIZE = 8;

  private static final SpecFunction<JsonObject, ClusterSpec> VERSION =
      new SpecFunction<>((spec, other) -> other.equals(spec.document) ? spec : read(other));

  public ClusterSpec {
    blockedNodes = Collections.unmodifiableSortedSet(new TreeSet<>(blockedNodes));
  }

  /** Parses a spec. */
  public static ClusterSpec read(JsonObject spec) {
    return new ClusterSpec(
        spec.integer("size").orElse(0),
        spec.text("image").orElse(""),
        spec.optionalMap("aerospikeConfig"),
        spec.get("enableDynamicConfigUpdate").map(_ -> spec.isTrue("enableDynamicConfigUpdate")),
        RackConfig.read(spec.map("rackConfig")),
        Storage.read(spec.map("storage")),
        PodSettings.read(spec.map("podSpec")),
        NetworkSettings.read(spec),
        MonitoringSettings.read(spec.map("monitoring")),
        IntOrPercent.read(spec.get("rollingUpdateBatchSize")),
        spec.isTrue("disablePDB"),
        spec.get("maxUnavailable"),
        new TreeSet<>(spec.list("k8sNodeBlockList").texts()),
        spec.objects("operations").findFirst().flatMap(OnDemandOperation::read),
        readWindows(spec.list("maintenanceWindows")),
        spec.isTrue("paused"),
        LifecycleSettings.in(spec),
        spec.optionalMap("bootstrap").map(BootstrapSettings::read),
        CircuitBreakerOverrides.read(spec.map("circuitBreaker")),
        spec.get("aerospikeAccessControl").isPresent(),
        spec.map("validationPolicy").isTrue("skipWorkDirValidate"),
        spec.map("templateRef").nonEmptyText("name"),
        spec,
        new Memo<>());
  }

  /**
   * Parses another version of this spec, such as the applied one. Each version is parsed once, so
   * that its readers share what is derived from it.
   */
  public ClusterSpec version(JsonObject other) {
    return VERSION.apply(this, other);
  }

  private static Optional<List<MaintenanceWindow>> readWindows(JsonArray windows) {
    return windows.isEmpty()
        ? Optional.empty()
        : Optional.of(
            windows.maps().stream().flatMap(one -> MaintenanceWindow.read(one).stream()).toList());
  }

  /**
   * Returns whether dynamic settings go to the running servers. They reach all servers at once, so
   * that is not the default if a canary or maintenance windows are meant to pace each change.
   */
  public boolean updatesDynamically(ClusterDefaults defaults) {
    return enableDynamicConfigUpdate.orElse(
        defaults.updatesDynamically() && !lifecycle.hasCanary() && maintenanceWindows.isEmpty());
  }

  /** The racks; never empty, because a cluster without racks has the implicit rack 0. */
  public List<Rack> racks() {
    return rackConfig.racks();
  }

  /**
   * The number of pods of each rack, in rack order. Pods are divided equally, and the first racks
   * get the remainder. A negative size counts as 0.
   */
  public List<Integer> rackSizes() {
    int pods = Math.max(0, size);
    int racks = racks().size();
    List<Integer> sizes = new ArrayList<>();
    for (int i = 0; i < racks; i++) {
      sizes.add(pods / racks + (i < pods % racks ? 1 : 0));
    }
    return sizes;
  }

  /**
   * Whether the lifecycle settings or the operation ask for restarts with refill.
   *
   * <p>A refill is a restart in which the pod returns with empty storage and gets its records from
   * the other replicas.
   */
  public boolean requestsRefill() {
    return lifecycle.refillsOnRestart() || operation.filter(OnDemandOperation::refill).isPresent();
  }

  /** Returns whether another spec is the same as this one, apart from {@code paused}. */
  public boolean equalsExceptForPause(JsonObject other) {
    return document.without("paused").equals(other.without("paused"));
  }

  /** The rack with this id, if it is listed. */
  public Optional<Rack> rack(int id) {
    return racks().stream().filter(rack -> rack.id() == id).findFirst();
  }

  /**
   * Whether the user has set a pod anti-affinity or topology spread constraints for a rack. An
   * empty anti-affinity counts too.
   */
  public boolean spreadsPods(Rack rack) {
    return rack.podOverrides().affinity().orElse(pod.affinity()).get("podAntiAffinity").isPresent()
        || !pod.topologySpreadConstraints().isEmpty();
  }

  /** Returns the rack's own storage if it is set, and otherwise the cluster's storage. */
  public Storage storageOf(Rack rack) {
    return rack.storage().orElse(storage);
  }

  /** {@link #maxUnavailable} as a number of pods; 0 if it is absent or malformed. */
  public int unavailablePods() {
    return IntOrPercent.read(maxUnavailable).orElse(IntOrPercent.NONE).roundedUp(size);
  }

  /** How many pods may restart together; {@code rackConfig} overrides the top-level field. */
  public Optional<IntOrPercent> restartBatch() {
    return rackConfig.rollingUpdateBatchSize().or(() -> rollingUpdateBatchSize);
  }

  /** Whether ready pods may be disrupted at this time. A malformed window is never open. */
  public boolean isMaintenanceTime(Instant time) {
    return maintenanceWindows
        .map(windows -> windows.stream().anyMatch(window -> window.isOpen(time)))
        .orElse(true);
  }

  /** When the next maintenance window opens; absent if there is no valid window. */
  public Optional<Instant> nextMaintenance(Instant time) {
    return maintenanceWindows.orElse(List.of()).stream()
        .map(window -> window.opensAfter(time))
        .min(Instant::compareTo);
  }

  /**
   * Returns the rack of this spec that has the same ID as the given rack. If this spec has no such
   * rack, returns the given rack.
   */
  public Rack rackOr(Rack other) {
    return rack(other.id()).orElse(other);
  }

  /** Returns the desired number of pods of a rack; 0 if the spec does not list the rack. */
  public int sizeOf(int rackId) {
    return rack(rackId).map(rack -> rackSizes().get(racks().indexOf(rack))).orElse(0);
  }

  /** Compares only the documents, from which all other components follow. */
  @Override
  public boolean equals(Object other) {
    return other instanceof ClusterSpec spec && document.equals(spec.document);
  }

  @Override
  public int hashCode() {
    return document.hashCode();
  }

  @Override
  public String toString() {
    return "ClusterSpec[" + JsonPrinter.print(document) + "]";
  }
}
