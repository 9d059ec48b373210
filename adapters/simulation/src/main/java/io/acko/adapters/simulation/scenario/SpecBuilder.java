package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A mutable builder for the simulated user's cluster spec. */
public final class SpecBuilder {
  private int size = 3;
  private JsonObject storageEngine = JsonObject.EMPTY;
  private JsonObject namespaceParameters = JsonObject.EMPTY;
  private int racks;
  private int storageFactor = 1;
  private long extraBytes;
  private int rackWithOwnFiles;
  private int replicationFactor = 2;
  private boolean batches;
  private boolean zones;
  private boolean sharesMachines;
  private List<String> namespaces = List.of("test");
  private String image = "aerospike:ce-8.1.1.1";
  private String registry = "";
  private String sidecar = "";
  private String serviceAddress = "";
  private Optional<String> clusterName = Optional.of("demo");
  private int protoFdMax = 15_000;
  private List<String> logLevels = List.of();
  private int port = 3000;
  private boolean enterprise;
  private boolean paused;
  private boolean pvcs;
  private boolean hibernated;
  private Optional<String> replaceLostPodsAfter = Optional.empty();
  private boolean localPvcs;
  private boolean disposablePvcs;
  private Optional<String> storageClass = Optional.empty();
  private Optional<Duration> maxMigrationHold = Optional.empty();
  private Optional<String> migrationSpeed = Optional.empty();
  private JsonObject serviceParameters = JsonObject.EMPTY;
  private boolean retainPvcs;
  private boolean unschedulable;
  private int rackInEmptyZone;
  private int maxIgnorablePods;
  private boolean refill;
  private boolean keep;
  private boolean canary;
  private boolean expiration;
  private boolean byGeneration;
  private boolean preflight = true;
  private boolean dynamicConfig;
  private String podManagement = "Parallel";
  private final Map<String, String> labels = new TreeMap<>();
  private JsonArray pullSecrets = JsonArray.EMPTY;
  private JsonObject breaker = JsonObject.EMPTY;
  private JsonObject access = JsonObject.EMPTY;
  private JsonArray operations = JsonArray.EMPTY;
  private JsonObject override = JsonObject.EMPTY;
  private JsonObject server = JsonObject.EMPTY;
  private JsonObject gracePeriod = JsonObject.EMPTY;

  public SpecBuilder size(int pods) {
    size = pods;
    return this;
  }

  public int size() {
    return size;
  }

  /** Sets the replication factor, which is capped at the cluster size. */
  public SpecBuilder replicationFactor(int count) {
    replicationFactor = count;
    return this;
  }

  public int replicationFactor() {
    return replicationFactor;
  }

  /** Sets the namespace names. All namespaces have the same configuration. */
  public SpecBuilder namespaces(List<String> names) {
    namespaces = List.copyOf(names);
    return this;
  }

  public List<String> namespaces() {
    return namespaces;
  }

  /** Sets whether two pods are restarted at a time. */
  public SpecBuilder batches(boolean on) {
    batches = on;
    return this;
  }

  /** Sets the number of racks; 0 omits {@code rackConfig}. */
  public SpecBuilder racks(int count) {
    racks = count;
    return this;
  }

  public int racks() {
    return racks;
  }

  /** Makes the spec list a rack with this ID, which must be at least 1. */
  void addRack(int id) {
    if (override.isEmpty()) {
      racks = Math.max(racks, id);
      return;
    }
    JsonObject config = override.map("rackConfig");
    List<JsonObject> listed = new ArrayList<>(config.objects("racks").toList());
    listed.add(JsonObject.build().put("id", id).build());
    override = override.with("rackConfig", config.with("racks", JsonArray.of(listed)));
  }

  /** Sets whether each rack requires a zone. */
  SpecBuilder zones(boolean on) {
    zones = on;
    return this;
  }

  /** Lets several pods run on one Kubernetes node. */
  public SpecBuilder shareMachines() {
    sharesMachines = true;
    return this;
  }

  public SpecBuilder image(String name) {
    image = name;
    return this;
  }

  /** Sets the prefix of the server image, with its slash; empty for the default registry. */
  SpecBuilder registry(String prefix) {
    registry = prefix;
    return this;
  }

  /** Sets the image of a sidecar; empty for none. */
  SpecBuilder sidecar(String name) {
    sidecar = name;
    return this;
  }

  /** Sets the address that the client port binds to; empty for the default. */
  SpecBuilder serviceAddress(String address) {
    serviceAddress = address;
    return this;
  }

  /** Leaves {@code cluster-name} to the operator's default. */
  SpecBuilder withoutClusterName() {
    clusterName = Optional.empty();
    return this;
  }

  /**
   * Sets {@code proto-fd-max}. Use it when a scenario must change a server parameter, no matter
   * which.
   */
  public SpecBuilder protoFdMax(int count) {
    protoFdMax = count;
    return this;
  }

  /** Sets the {@code context} lines of the console log; empty omits {@code logging}. */
  public SpecBuilder logLevels(List<String> lines) {
    logLevels = List.copyOf(lines);
    return this;
  }

  /** Sets the client port. */
  public SpecBuilder port(int number) {
    port = number;
    return this;
  }

  /** Sets whether the configuration has an Enterprise-only section, which makes it invalid. */
  public SpecBuilder enterprise(boolean on) {
    enterprise = on;
    return this;
  }

  public SpecBuilder paused(boolean on) {
    paused = on;
    return this;
  }

  public SpecBuilder preflight(boolean on) {
    preflight = on;
    return this;
  }

  public SpecBuilder hibernated(boolean on) {
    hibernated = on;
    return this;
  }

  SpecBuilder canary(boolean on) {
    canary = on;
    return this;
  }

  boolean isHibernated() {
    return hibernated;
  }

  /** Sets whether a scale-down keeps the PVCs, which then block a scale-up. */
  SpecBuilder retainPvcs(boolean on) {
    retainPvcs = on;
    return this;
  }

  /** Sets whether the pods have a node selector that no Kubernetes node matches. */
  SpecBuilder unschedulable(boolean on) {
    unschedulable = on;
    return this;
  }

  /** Places the rack with this ID in a zone without Kubernetes nodes. */
  SpecBuilder rackInEmptyZone(int id) {
    rackInEmptyZone = id;
    return this;
  }

  SpecBuilder maxIgnorablePods(int count) {
    maxIgnorablePods = count;
    return this;
  }

  /** Sets whether the namespaces set a short {@code nsup-period} instead of the default. */
  SpecBuilder expiration(boolean on) {
    expiration = on;
    return this;
  }

  /**
   * Sets {@code conflict-resolution-policy: generation}, as in a cluster that the Go operator
   * created.
   */
  SpecBuilder conflictsByGeneration() {
    byGeneration = true;
    return this;
  }

  /** Returns whether each record has only one replica. */
  boolean hasOneReplica() {
    return Math.min(size, replicationFactor) == 1;
  }

  boolean hasStorageOverrides() {
    return !storageEngine.isEmpty();
  }

  /** Multiplies the sizes of the PVCs and of the files on them. */
  public SpecBuilder storageFactor(int factor) {
    storageFactor = factor;
    return this;
  }

  /** Adds to the size of each namespace's file or memory, but not of the PVCs; may be negative. */
  SpecBuilder extraBytes(long bytes) {
    extraBytes = bytes;
    return this;
  }

  /** Makes the rack with this ID use different names for its data files than the other racks. */
  SpecBuilder rackWithOwnFiles(int id) {
    rackWithOwnFiles = id;
    return this;
  }

  /** Removes the pod labels. */
  public SpecBuilder withoutLabels() {
    labels.clear();
    return this;
  }

  boolean hasPvcs() {
    return pvcs;
  }

  /** Sets whether {@code onPlannedRestart} is {@code Refill} while there are several replicas. */
  public SpecBuilder refill(boolean on) {
    refill = on;
    return this;
  }

  /**
   * Sets whether {@code onPlannedRestart} is explicitly {@code Keep} unless it is {@code Refill}.
   */
  public SpecBuilder keep(boolean on) {
    keep = on;
    return this;
  }

  /** Sets whether data is stored on PVCs instead of in memory. */
  public SpecBuilder pvcs(boolean on) {
    pvcs = on;
    return this;
  }

  /** Sets {@code enableDynamicConfigUpdate}. */
  public SpecBuilder dynamicConfig(boolean on) {
    dynamicConfig = on;
    return this;
  }

  public SpecBuilder podManagement(String policy) {
    podManagement = policy;
    return this;
  }

  boolean isOrdered() {
    return podManagement.equals("OrderedReady");
  }

  /** Limits how long a pod needs to terminate. The kubelet chooses a random time up to it. */
  SpecBuilder gracePeriodSeconds(int seconds) {
    gracePeriod = JsonObject.build().put("terminationGracePeriodSeconds", seconds).build();
    return this;
  }

  /** Sets a field that has no effect in the simulation except that it restarts the pods. */
  public SpecBuilder pullSecret(String name) {
    pullSecrets = JsonArray.of(JsonObject.of("name", name));
    return this;
  }

  public SpecBuilder label(String name, String value) {
    labels.put(name, value);
    return this;
  }

  /** Sets {@code spec.circuitBreaker}. */
  public SpecBuilder breaker(JsonObject overrides) {
    breaker = overrides;
    return this;
  }

  /** Sets {@code spec.aerospikeAccessControl}. */
  public SpecBuilder access(JsonObject accessControl) {
    access = accessControl;
    return this;
  }

  /**
   * Sets the only entry of {@code spec.operations}. If no pod is given, the operation applies to
   * all pods.
   */
  public SpecBuilder operation(String kind, String id, String... pods) {
    operations =
        JsonArray.of(
            JsonObject.build()
                .put("kind", kind)
                .put("id", id)
                .putUnlessEmpty("podList", JsonArray.ofTexts(List.of(pods)))
                .build());
    return this;
  }

  /** Replaces the operation with a restart that refills these pods, or all if none is given. */
  public SpecBuilder refillOperation(String id, String... pods) {
    operation("PodRestart", id, pods);
    operations = JsonArray.of(operations.maps().getFirst().with("refill", JsonValue.of(true)));
    return this;
  }

  public SpecBuilder withoutOperation() {
    operations = JsonArray.EMPTY;
    return this;
  }

  SpecBuilder cpuRequest(String quantity) {
    server = JsonObject.of("resources", JsonObject.of("requests", JsonObject.of("cpu", quantity)));
    return this;
  }

  /** Sets a complete spec that overrides all other values. */
  public SpecBuilder override(JsonObject spec) {
    override = spec;
    return this;
  }

  public JsonObject build() {
    return override.isEmpty() ? lines() : override;
  }

  /** Builds the spec from the individual settings. */
  private JsonObject lines() {
    JsonObject podSpec =
        JsonObject.build()
            .put("podManagementPolicy", podManagement)
            .put(
                "multiPodPerHost",
                Optional.<JsonValue>of(JsonValue.of(true)).filter(_ -> sharesMachines))
            .putUnlessEmpty("aerospikeContainer", server)
            .putUnlessEmpty(
                "nodeSelector",
                unschedulable ? JsonObject.of("zone", NodeCapacity.EMPTY_ZONE) : JsonObject.EMPTY)
            .putUnlessEmpty(
                "sidecars",
                sidecar.isEmpty()
                    ? JsonArray.EMPTY
                    : JsonArray.of(
                        JsonObject.build().put("name", "extra").put("image", sidecar).build()))
            .putUnlessEmpty("imagePullSecrets", pullSecrets)
            .putUnlessEmpty(
                "metadata",
                labels.isEmpty()
                    ? JsonObject.EMPTY
                    : JsonObject.build().put("labels", JsonObject.ofTexts(labels)).build())
            .build();
    return JsonObject.build()
        .put("size", size)
        .put("image", registry + image)
        .put("podSpec", podSpec.overlaidBy(gracePeriod))
        .putUnlessEmpty("rackConfig", rackConfig())
        .put("aerospikeConfig", config())
        .putUnlessEmpty("storage", pvcs ? storage() : JsonObject.EMPTY)
        .putUnlessEmpty("circuitBreaker", breaker)
        .putUnlessEmpty("aerospikeAccessControl", access)
        .putUnlessEmpty("operations", validOperations())
        .put("enableDynamicConfigUpdate", dynamicConfig)
        .put(
            "rollingUpdateBatchSize",
            batches ? Optional.of(JsonValue.of(2)) : Optional.<JsonValue>empty())
        .put("paused", paused)
        .putUnlessEmpty(
            "lifecycle",
            JsonObject.build()
                .put("hibernated", Optional.of(JsonValue.of(true)).filter(_ -> hibernated))
                .put(
                    "canary",
                    canary ? Optional.of(JsonValue.of(true)) : Optional.<JsonValue>empty())
                .putText("replaceLostPodsAfter", replaceLostPodsAfter)
                .putText("maxMigrationHold", maxMigrationHold.map(time -> time.toSeconds() + "s"))
                .putText("migrationSpeed", migrationSpeed)
                .putText(
                    "onPlannedRestart",
                    Optional.of("Refill")
                        .filter(_ -> refill && !hasOneReplica())
                        .or(() -> Optional.of("Keep").filter(_ -> keep)))
                .put("preflight", Optional.of(JsonValue.of(false)).filter(_ -> !preflight))
                .build())
        .build();
  }

  /**
   * Returns the operations. With only one replica, a refill is left out, because validation would
   * reject it.
   */
  private JsonArray validOperations() {
    return JsonArray.of(
        operations.maps().stream()
            .filter(operation -> !(operation.isTrue("refill") && hasOneReplica()))
            .toList());
  }

  private JsonObject rackConfig() {
    List<JsonObject> listed =
        IntStream.rangeClosed(1, racks)
            .mapToObj(
                id ->
                    JsonObject.build()
                        .put("id", id)
                        .putUnlessEmpty(
                            "aerospikeConfig",
                            id == rackWithOwnFiles
                                ? JsonObject.of("namespaces", namespaceList("-own.dat"))
                                : JsonObject.EMPTY)
                        .putText(
                            "zone",
                            Optional.of(NodeCapacity.EMPTY_ZONE)
                                .filter(_ -> id == rackInEmptyZone)
                                .or(
                                    () ->
                                        Optional.of(
                                                SimulatedKubernetes.ZONES.get(
                                                    (id - 1) % SimulatedKubernetes.ZONES.size()))
                                            .filter(_ -> zones)))
                        .build())
            .toList();
    return JsonObject.build()
        .putUnlessEmpty("racks", JsonArray.of(listed))
        .put(
            "maxIgnorablePods",
            Optional.<JsonValue>of(JsonValue.of(maxIgnorablePods))
                .filter(_ -> maxIgnorablePods > 0))
        .build();
  }

  private JsonArray namespaceList(String fileSuffix) {
    return JsonArray.of(namespaces.stream().map(name -> namespace(name, fileSuffix)).toList());
  }

  private JsonObject namespace(String name, String fileSuffix) {
    return JsonObject.build()
        .put("name", name)
        .put("replication-factor", Math.min(size, replicationFactor))
        .put("nsup-period", Optional.<JsonValue>of(JsonValue.of(10)).filter(_ -> expiration))
        .putText("conflict-resolution-policy", Optional.of("generation").filter(_ -> byGeneration))
        .put("storage-engine", engine(name + fileSuffix).overlaidBy(storageEngine))
        .build()
        .overlaidBy(namespaceParameters);
  }

  private JsonObject config() {
    JsonObject config =
        JsonObject.build()
            .put(
                "service",
                JsonObject.build()
                    .putText("cluster-name", clusterName)
                    .put("proto-fd-max", protoFdMax)
                    .build()
                    .overlaidBy(serviceParameters))
            .putUnlessEmpty("logging", logging())
            .put("network", network())
            .put("namespaces", namespaceList(".dat"))
            .build();
    return enterprise ? config.with("xdr", JsonObject.EMPTY) : config;
  }

  private JsonArray logging() {
    return logLevels.isEmpty()
        ? JsonArray.EMPTY
        : JsonArray.of(
            JsonObject.build()
                .put("name", "console")
                .put("context", JsonArray.ofTexts(logLevels))
                .build());
  }

  private JsonObject network() {
    Optional<JsonValue> address =
        Optional.<JsonValue>of(JsonValue.of(serviceAddress)).filter(_ -> !serviceAddress.isEmpty());
    return JsonObject.build()
        .put("service", JsonObject.build().put("port", port).put("address", address).build())
        .put("heartbeat", JsonObject.build().put("mode", "mesh").put("port", 3002).build())
        .put("fabric", JsonObject.build().put("port", 3001).build())
        .build();
  }

  private JsonObject engine(String file) {
    return pvcs
        ? JsonObject.build()
            .put("type", "device")
            .put("file", "/opt/aerospike/data/" + file)
            .put("filesize", storageFactor * 4_294_967_296L + extraBytes)
            .build()
        : JsonObject.build()
            .put("type", "memory")
            .put("data-size", 1_073_741_824L + extraBytes)
            .build();
  }

  /** Sets the class of the PVCs; the empty string stands for the default one. */
  SpecBuilder storageClass(String name) {
    storageClass = Optional.of(name).filter(text -> !text.isEmpty());
    return this;
  }

  private JsonObject storage() {
    JsonObject claim =
        JsonObject.build()
            .put("size", 10 * storageFactor + "Gi")
            .put("volumeMode", "Filesystem")
            .putText("storageClass", localPvcs ? Optional.of("local") : storageClass)
            .build();
    JsonValue volume =
        JsonObject.build()
            .put("name", "data-vol")
            .put("source", JsonObject.build().put("persistentVolume", claim).build())
            .put("aerospike", JsonObject.build().put("path", "/opt/aerospike/data").build())
            .put("cascadeDelete", !retainPvcs)
            .build();
    JsonObject storage = JsonObject.build().put("volumes", JsonArray.of(volume)).build();
    return localPvcs
        ? storage
            .with("localStorageClasses", JsonArray.ofTexts(List.of("local")))
            .with("deleteLocalStorageOnRestart", JsonValue.of(disposablePvcs))
        : storage;
  }

  /** Adds parameters to each namespace. */
  SpecBuilder namespaceParameters(JsonObject parameters) {
    namespaceParameters = parameters;
    return this;
  }

  /** Overrides parameters of each namespace's storage engine. */
  public SpecBuilder storageEngine(JsonObject overrides) {
    storageEngine = overrides;
    return this;
  }

  /** Sets {@code replaceLostPodsAfter}, and whether the PVCs are of a local storage class. */
  public SpecBuilder replaceLostPods(String after, boolean local) {
    replaceLostPodsAfter = Optional.of(after);
    localPvcs = local;
    return this;
  }

  /** Uses local PVCs with {@code deleteLocalStorageOnRestart}. */
  SpecBuilder disposablePvcs() {
    localPvcs = true;
    disposablePvcs = true;
    return pvcs(true);
  }

  /** Sets how long the operator may hold (pause) migrations; zero forbids holds. */
  public SpecBuilder maxMigrationHold(Duration deadline) {
    maxMigrationHold = Optional.of(deadline);
    return this;
  }

  boolean allowsHolds() {
    return !maxMigrationHold.equals(Optional.of(Duration.ZERO));
  }

  SpecBuilder migrationSpeed(String speed) {
    migrationSpeed = Optional.of(speed);
    return this;
  }

  /** Sets a parameter of the {@code service} section. */
  SpecBuilder serviceParameter(String name, int value) {
    serviceParameters = serviceParameters.with(name, JsonValue.of(value));
    return this;
  }
}
