package io.acko.domain.spec;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The names, labels and annotations of a cluster's objects. They must not change, because existing
 * pods and PVCs have them.
 *
 * @param defaults the cluster's defaults for settings that the spec omits
 */
public record ObjectNames(ClusterKey cluster, ClusterDefaults defaults) {

  public static final String RACK_LABEL = PersistedKey.RACK.key();

  /** Label of a PVC or a bootstrap restore: the UID of the cluster that it belongs to. */
  public static final String CLUSTER_UID_LABEL = PersistedKey.CLUSTER_UID.key();

  /** PVC label: the name of the volume. */
  public static final String VOLUME_LABEL = PersistedKey.VOLUME.key();

  /** PVC annotation: whether the PVC is deleted when its pod is permanently removed. */
  public static final String CASCADE_DELETE = PersistedKey.CASCADE_DELETE.key();

  /** Service label: the name of the pod that the Service selects. */
  public static final String POD_SERVICE_LABEL = PersistedKey.POD_SERVICE.key();

  /** The label with which Kubernetes identifies a pod of a StatefulSet. */
  public static final String POD_NAME_LABEL = "statefulset.kubernetes.io/pod-name";

  /** StatefulSet and PVC annotation: whether the server runs as root by default. */
  public static final String POD_PROFILE = PersistedKey.POD_PROFILE.key();

  /** PVC annotation: whether its pod was removed from the cluster, so that its data is outdated. */
  public static final String STALE = PersistedKey.STALE.key();

  /** PVC annotation: whether a server may have written to the volume. */
  public static final String VOLUME_STATE = PersistedKey.VOLUME_STATE.key();

  /**
   * Pod annotation: an ID that shows which PVCs the operator may erase with an init or wipe method.
   * The StatefulSet puts the same ID on those PVCs.
   */
  public static final String VOLUME_INIT_ID = PersistedKey.VOLUME_INIT_ID.key();

  /** Pod annotation: the init or wipe command to run on its volumes before the server starts. */
  public static final String VOLUME_INIT_COMMAND = PersistedKey.VOLUME_INIT_COMMAND.key();

  /**
   * Annotation of a pod that a tool such as Velero has copied to another Kubernetes namespace. The
   * value is the namespace from which the ConfigMap of the pod's rack was copied.
   */
  public static final String COPIED_FROM = PersistedKey.COPIED_FROM.key();

  public static final String CONFIG_HASH = PersistedKey.CONFIG_HASH.key();

  /** Pod annotation: the container run whose configuration was changed dynamically. */
  public static final String DYNAMIC_CONFIG_RUN_ID = PersistedKey.DYNAMIC_CONFIG_RUN_ID.key();

  /** The pod annotation with the settings that the operator has changed without a restart. */
  public static final String APPLIED_SETTINGS = PersistedKey.APPLIED_SETTINGS.key();

  /**
   * An annotation that the operator writes after it has cancelled a disruption, such as a pod
   * restart. A request for that disruption may still be on its way. Writing the annotation changes
   * the object's resourceVersion, so the API server rejects that request (ADR 0047).
   */
  public static final String FENCED_VERSION = PersistedKey.FENCED_VERSION.key();

  /**
   * StatefulSet annotation: the UID and generation that the StatefulSet had when the operator
   * applied its manifest again to undo a change. If the generation stays the same, a mutating
   * webhook has repeated the change, and the operator stops writing.
   */
  public static final String REAPPLIED_GENERATION = PersistedKey.REAPPLIED_GENERATION.key();

  /** Pod annotation: the access addresses that the operator passes to the init container. */
  public static final String ADVERTISED_ADDRESSES = PersistedKey.ADVERTISED_ADDRESSES.key();

  /**
   * The downward API volume that exposes {@link #ADVERTISED_ADDRESSES}, in the pods that need it.
   */
  public static final String ADVERTISED_VOLUME = "aerospike-advertised";

  /** Pod annotation: the Kubernetes nodes that were on the block list when the pod was created. */
  public static final String BLOCKED_NODES = PersistedKey.BLOCKED_NODES.key();

  /**
   * Pod annotation: the digest of the pod template without {@link #CONFIG_HASH} and {@link
   * #POD_SPEC_HASH}. It shows whether a dynamically reconfigured pod has the current template, and
   * never causes a restart.
   */
  public static final String TEMPLATE_HASH = PersistedKey.TEMPLATE_HASH.key();

  /** The annotation with the hash of everything in a pod that only a restart can change. */
  public static final String FIXED_HASH = PersistedKey.FIXED_HASH.key();

  /** The annotation that says what the pod spec hash of a pod stands for after a resize. */
  public static final String UPDATED_SHAPE = PersistedKey.UPDATED_SHAPE.key();

  /** StatefulSet annotation: the spec with which the cluster has stopped for hibernation. */
  public static final String HIBERNATED_SPEC = PersistedKey.HIBERNATED_SPEC.key();

  /**
   * Prefix of the annotations that hold the configuration files of a preflight pod, by file name.
   */
  public static final String PREFLIGHT_FILE = PersistedKey.PREFLIGHT_FILE.key();

  public static final String POD_SPEC_HASH = PersistedKey.PODSPEC_HASH.key();

  /** Pod and PVC annotation: a hash of the user's labels and annotations, and their keys. */
  public static final String CUSTOM_METADATA = PersistedKey.CUSTOM_METADATA.key();

  public static final String FINALIZER = PersistedKey.STORAGE_FINALIZER.key();
  public static final String READINESS_GATE = PersistedKey.AEROSPIKE_READY.key();

  /**
   * Pod annotation: the state of the readiness gate, {@code open} or {@code closed}. The readiness
   * probe fails while it is closed.
   */
  public static final String READINESS_GATE_STATE = PersistedKey.READINESS_GATE.key();

  public static final String GATE_OPEN = "open";
  public static final String GATE_CLOSED = "closed";
  public static final String SERVER_CONTAINER = "aerospike-server";

  /**
   * The name of the server container's admin port. It is not "admin", because a sidecar may have a
   * port with that name.
   */
  public static final String ADMIN_PORT = "aerospike-admin";

  /** The name of the port on which a pod's agent reports its state. */
  public static final String AGENT_PORT = "aerospike-agent";

  public static final String INIT_CONTAINER = "aerospike-init";

  /** The init container that initializes or wipes volumes. */
  public static final String VOLUMES_CONTAINER = "aerospike-volumes";

  /**
   * The init container that delays the server until the operator confirms that the volumes are
   * ready.
   */
  public static final String WAIT_VOLUMES_CONTAINER = "aerospike-wait-volumes";

  /** The init container that empties the storage for a refill, and the volume with its command. */
  public static final String REFILL_CONTAINER = "aerospike-refill";

  /** Pod annotation: whether {@link #REFILL_CONTAINER} may empty the storage. */
  public static final String REFILL_COMMAND = PersistedKey.REFILL_COMMAND.key();

  /**
   * Pod annotation: how long migrations are held when a pod leaves: unlimited, a number of seconds,
   * or 0 for no hold.
   */
  public static final String MIGRATION_HOLD = PersistedKey.MIGRATION_HOLD.key();

  /** Pod annotation: changes so that the kubelet updates the ConfigMap's files at once. */
  public static final String CONFIG_MAP_REFRESH = PersistedKey.CONFIG_MAP_REFRESH.key();

  /**
   * The volume that exposes {@link #MIGRATION_HOLD} and {@link #APPLIED_SETTINGS}. Only pods with
   * the migration agent have this volume.
   */
  public static final String MIGRATION_HOLD_VOLUME = "aerospike-migrations";

  /** Where the server container mounts {@link #MIGRATION_HOLD_VOLUME}. */
  public static final String MIGRATION_HOLD_DIRECTORY = "/migration-hold";

  /** The init container that creates the server's directories on its volumes. */
  public static final String DIRECTORIES_CONTAINER = "aerospike-directories";

  /** The emptyDir for the directories that the server writes to and that no other volume has. */
  public static final String WRITABLE_VOLUME = "aerospike-writable";

  /** The init container that copies the agent from the operator's image, and its volume. */
  public static final String AGENT_CONTAINER = "aerospike-acko-runtime";

  /** Where the operator's containers mount that volume. */
  public static final String AGENT_DIRECTORY = "/opt/acko-pod";

  public static final String EXPORTER_CONTAINER = "aerospike-prometheus-exporter";

  /** The container of a preflight pod that scrapes the exporter. */
  public static final String SCRAPE_CONTAINER = "preflight-scrape";

  public static final String NAME_LABEL = PersistedKey.APP_NAME.key();
  public static final String INSTANCE_LABEL = PersistedKey.APP_INSTANCE.key();
  public static final String APPLICATION = "aerospike-cluster";

  /** The {@code app.kubernetes.io/name} of backup Jobs and their pods. */
  public static final String JOB_APPLICATION = "aerospike-backup";

  public static final String MANAGED_BY_LABEL = PersistedKey.APP_MANAGED_BY.key();
  public static final String MANAGER = "aerospike-ce-kubernetes-operator";
  private static final String CONFIG_SUFFIX = "-config";

  /**
   * Matches the name of a preflight pod, which tests a change before it is rolled out. The name of
   * a database pod ends with its rack and ordinal, so it never matches.
   */
  private static final Pattern PREFLIGHT_POD = Pattern.compile(".+-preflight-[0-9a-f]{16}");

  /**
   * Creates the names with the Go operator's default {@code cluster-name}, the name of the
   * resource.
   */
  public ObjectNames(ClusterKey cluster) {
    this(cluster, ClusterDefaults.latest(cluster.name()));
  }

  /**
   * Returns whether the cluster may adopt an object: it has no controller, is not being deleted,
   * and has the labels and the name that the operator would give it.
   */
  public boolean isAdoptable(ObjectKind kind, JsonObject object) {
    JsonObject metadata = object.map("metadata");
    JsonObject labels = metadata.map("labels");
    return metadata.objects("ownerReferences").noneMatch(one -> one.isTrue("controller"))
        && metadata.text("deletionTimestamp").isEmpty()
        && labels.has(MANAGED_BY_LABEL, MANAGER)
        && labels.texts().entrySet().containsAll(selector().entrySet())
        && isOwnName(new ObjectRef(kind, metadata.text("name").orElse("")));
  }

  private boolean isOwnName(ObjectRef ref) {
    return switch (ref.kind()) {
      case STATEFUL_SET, CONFIG_MAP -> rackOf(ref).isPresent();
      case SERVICE ->
          List.of(headlessService(), seedService(), metricsService()).contains(ref)
              || ref.name().matches(Pattern.quote(cluster.name()) + "-\\d+-\\d+-pod");
      case POD_DISRUPTION_BUDGET -> // The Go operator also creates one per rack.
          ref.name().matches(Pattern.quote(cluster.name()) + "(-\\d+)?-pdb");
      case NETWORK_POLICY, CILIUM_NETWORK_POLICY -> networkPolicies(ref.kind()).contains(ref);
      case SERVICE_MONITOR -> ref.equals(serviceMonitor());
      case PROMETHEUS_RULE -> ref.equals(prometheusRule());
      // The StatefulSet controller adopts pods, and PVCs have no owner.
      case AEROSPIKE_CLUSTER, POD, PERSISTENT_VOLUME_CLAIM -> false;
      // The result of a restore holds only for the cluster that created it.
      case AEROSPIKE_RESTORE, AEROSPIKE_BACKUP, AEROSPIKE_BACKUP_SCHEDULE -> false;
    };
  }

  public ObjectRef headlessService() {
    return new ObjectRef(ObjectKind.SERVICE, cluster.name());
  }

  /** Returns the per-pod Service. */
  public static ObjectRef podService(String pod) {
    return new ObjectRef(ObjectKind.SERVICE, pod + "-pod");
  }

  /** Returns the LoadBalancer Service through which external clients find a seed node. */
  public ObjectRef seedService() {
    return new ObjectRef(ObjectKind.SERVICE, cluster.name() + "-lb");
  }

  /** Returns the network policy of the given kind. */
  public ObjectRef networkPolicy(ObjectKind kind) {
    return new ObjectRef(kind, cluster.name() + "-netpol");
  }

  /** Returns the network policy of the given kind that selects the preflight pods. */
  public ObjectRef preflightNetworkPolicy(ObjectKind kind) {
    return new ObjectRef(kind, cluster.name() + "-netpol-preflight");
  }

  /** Returns the policy of the database pods and the policy of the preflight pods. */
  public List<ObjectRef> networkPolicies(ObjectKind kind) {
    return List.of(networkPolicy(kind), preflightNetworkPolicy(kind));
  }

  public ObjectRef configMap(int rack) {
    return new ObjectRef(ObjectKind.CONFIG_MAP, statefulSet(rack).name() + CONFIG_SUFFIX);
  }

  public ObjectRef statefulSet(int rack) {
    return new ObjectRef(ObjectKind.STATEFUL_SET, cluster.name() + "-" + rack);
  }

  public ObjectRef disruptionBudget() {
    return new ObjectRef(ObjectKind.POD_DISRUPTION_BUDGET, cluster.name() + "-pdb");
  }

  /** Returns whether the object has the name of a PDB that the Go operator made for one rack. */
  public boolean isRackPdb(ObjectRef ref) {
    return ref.kind() == ObjectKind.POD_DISRUPTION_BUDGET
        && ref.name().matches(Pattern.quote(cluster.name()) + "-[0-9]+-pdb");
  }

  /** Returns whether the object has the name of a PDB that the operator writes or deletes. */
  public boolean isOperatorPdb(ObjectRef ref) {
    return ref.equals(disruptionBudget()) || isRackPdb(ref);
  }

  /** Returns the Service through which the exporters are scraped. */
  public ObjectRef metricsService() {
    return new ObjectRef(ObjectKind.SERVICE, cluster.name() + "-metrics");
  }

  public ObjectRef serviceMonitor() {
    return new ObjectRef(ObjectKind.SERVICE_MONITOR, cluster.name() + "-monitor");
  }

  public ObjectRef prometheusRule() {
    return new ObjectRef(ObjectKind.PROMETHEUS_RULE, cluster.name() + "-alerts");
  }

  /** Returns the AerospikeRestore of {@code spec.bootstrap}. */
  public ObjectRef bootstrapRestore() {
    return new ObjectRef(ObjectKind.AEROSPIKE_RESTORE, cluster.name() + "-bootstrap");
  }

  /** Returns the preflight pod with the given digest of its content. */
  public ObjectRef preflightPod(String digest) {
    return new ObjectRef(ObjectKind.POD, cluster.name() + "-preflight-" + digest);
  }

  public static boolean isPreflightPod(ObjectRef ref) {
    return ref.kind() == ObjectKind.POD && PREFLIGHT_POD.matcher(ref.name()).matches();
  }

  public ObjectRef self() {
    return new ObjectRef(ObjectKind.AEROSPIKE_CLUSTER, cluster.name());
  }

  /** Returns the PVC that the StatefulSet controller creates for a pod's volume. */
  public static ObjectRef pvc(String volume, String pod) {
    return new ObjectRef(ObjectKind.PERSISTENT_VOLUME_CLAIM, volume + "-" + pod);
  }

  /** Returns the rack id in the name of a StatefulSet or ConfigMap of this cluster. */
  public Optional<Integer> rackOf(ObjectRef ref) {
    String prefix = cluster.name() + "-";
    String suffix = ref.kind() == ObjectKind.CONFIG_MAP ? CONFIG_SUFFIX : "";
    String name = ref.name();
    boolean fits =
        name.startsWith(prefix)
            && name.endsWith(suffix)
            && name.length() > prefix.length() + suffix.length();
    return fits
        ? JsonValue.of(name.substring(prefix.length(), name.length() - suffix.length())).asInteger()
        : Optional.empty();
  }

  public String pod(int rack, int ordinal) {
    return statefulSet(rack).name() + "-" + ordinal;
  }

  /** Returns the names of the pods that a spec asks for, in rack order. */
  public List<String> pods(ClusterSpec spec) {
    List<String> pods = new ArrayList<>();
    for (int i = 0; i < spec.racks().size(); i++) {
      for (int ordinal = 0; ordinal < spec.rackSizes().get(i); ordinal++) {
        pods.add(pod(spec.racks().get(i).id(), ordinal));
      }
    }
    return pods;
  }

  /**
   * Returns the DNS name of a pod. It omits the cluster domain, so it resolves with any domain
   * (B102 in faults-of-other-operators.md).
   */
  public String podAddress(String pod) {
    return pod + "." + cluster.name() + "." + cluster.namespace() + ".svc";
  }

  /**
   * Returns both DNS names under which running servers may know a pod: the name from this operator,
   * and the name from the Go operator, which ends in {@code .cluster.local}.
   */
  public List<String> podAddresses(String pod) {
    return List.of(podAddress(pod), podAddress(pod) + ".cluster.local");
  }

  /** Returns the labels that select the cluster's objects. */
  public SortedMap<String, String> selector() {
    TreeMap<String, String> labels = new TreeMap<>();
    labels.put(NAME_LABEL, APPLICATION);
    labels.put(INSTANCE_LABEL, cluster.name());
    return labels;
  }

  /** Returns the labels of every object of the cluster. */
  public SortedMap<String, String> labels() {
    SortedMap<String, String> labels = selector();
    labels.put(PersistedKey.APP_COMPONENT.key(), "database");
    labels.put(MANAGED_BY_LABEL, MANAGER);
    return labels;
  }

  /**
   * Returns the labels of a preflight pod. The operator's informers select a pod with these labels,
   * but {@link #selector} does not.
   */
  public SortedMap<String, String> preflightLabels() {
    SortedMap<String, String> labels = labels();
    labels.remove(INSTANCE_LABEL);
    labels.put(PersistedKey.APP_COMPONENT.key(), "preflight");
    labels.put(PersistedKey.PREFLIGHT_OF.key(), cluster.name());
    return labels;
  }

  public SortedMap<String, String> rackLabels(int rack) {
    SortedMap<String, String> labels = labels();
    labels.put(RACK_LABEL, String.valueOf(rack));
    return labels;
  }

  /** Returns the selector in the format of {@code status.selector}. */
  public String selectorText() {
    return INSTANCE_LABEL + "=" + cluster.name() + "," + NAME_LABEL + "=" + APPLICATION;
  }
}
