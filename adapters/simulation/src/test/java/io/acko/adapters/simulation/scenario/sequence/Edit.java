package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.simulation.scenario.driver.FieldEdit;
import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A change of the spec, and the cluster on which that change matters.
 *
 * @param preparation how the spec differs from that of the {@link InitialCluster} before the edit
 * @param withRevert what else the user changes when reverting the edit
 */
record Edit(
    String name,
    InitialCluster cluster,
    List<FieldEdit> preparation,
    List<FieldEdit> change,
    List<FieldEdit> withRevert,
    Set<Trait> traits) {
  /** A second Aerospike namespace. The {@link StoredAccounts} are never in this namespace. */
  static final String OTHER_NAMESPACE = "other";

  private static final String NAMESPACES = "aerospikeConfig.namespaces";
  private static final String NAMESPACE = NAMESPACES + "[0]";
  private static final String FACTOR = NAMESPACE + ".replication-factor";
  private static final String ENGINE = NAMESPACE + ".storage-engine";
  private static final String THRESHOLD = ENGINE + ".evict-used-pct";
  private static final String OPEN_FILES = "aerospikeConfig.service.proto-fd-max";
  private static final String PVC_SIZE = "storage.volumes[0].source.persistentVolume.size";
  private static final long GIB = 1L << 30;

  /** The limit of open files on each machine. A server rejects a higher {@code proto-fd-max}. */
  static final long MOST_OPEN_FILES = 100_000;

  private static final FieldEdit DYNAMIC = set("enableDynamicConfigUpdate", true);
  private static final FieldEdit TOO_MANY_FILES = set(OPEN_FILES, 2 * MOST_OPEN_FILES);
  private static final FieldEdit LARGER_FILE = set(ENGINE + ".filesize", 2 * GIB);
  private static final FieldEdit NEW_FILE = set(ENGINE + ".file", "/opt/aerospike/data/new.dat");
  private static final FieldEdit ROOM_FOR_TWO_FILES = set(PVC_SIZE, "4Gi");
  private static final List<FieldEdit> EXTERNAL_ACCESS =
      List.of(
          set("podService.serviceType", "LoadBalancer"),
          set(
              "networkPolicyConfig.allowedClients",
              List.of(Map.of("ipBlock", Map.of("cidr", "0.0.0.0/0")))),
          set("aerospikeNetworkPolicy.alternateAccessType", "hostExternal"));

  /** Every cluster has the preflight, a machine for each pod, and a file of 1 GiB on 2 GiB. */
  private static final List<FieldEdit> COMMON =
      List.of(
          set("lifecycle.preflight", true),
          set("podSpec.multiPodPerHost", false),
          set("podSpec.terminationGracePeriodSeconds", 10),
          set(NAMESPACE + ".nsup-period", 10),
          set(ENGINE + ".filesize", GIB),
          set(PVC_SIZE, "2Gi"));

  /** Every kind of edit that restarts pods, changes a running server or touches storage. */
  static final List<Edit> ALL =
      List.of(
          of("change the image", set("image", "aerospike:ce-8.1.2.6")).with(Trait.AWAITS_COPIES),
          of("change a setting by a restart", set(OPEN_FILES, 20_000)),
          of("raise the eviction threshold by a restart", set(THRESHOLD, 60))
              .after(set(THRESHOLD, 4))
              .with(Trait.DATA_GROWS),
          of("raise the eviction threshold dynamically", set(THRESHOLD, 60))
              .after(set(THRESHOLD, 4), DYNAMIC)
              .with(Trait.DATA_GROWS),
          of("set a value that the preflight rejects", TOO_MANY_FILES).with(Trait.CANNOT_FINISH),
          of("set a value that a starting server rejects", TOO_MANY_FILES)
              .after(set("lifecycle.preflight", false))
              .with(Trait.CANNOT_FINISH),
          of("set a value that a running server rejects", TOO_MANY_FILES)
              .after(DYNAMIC)
              .with(Trait.CANNOT_FINISH),
          of("lower the factor", set(FACTOR, 2)).on("4 pods with 3 replicas").after(DYNAMIC),
          of("raise the factor without dynamic updates", set(FACTOR, 3)),
          of("rename the data file", NEW_FILE).with(Trait.ABANDONS_FILES),
          of("enlarge the data file and its volume", LARGER_FILE, set(PVC_SIZE, "4Gi"))
              .with(Trait.REVERT_MAY_BE_REFUSED),
          of(
                  "use the room of a volume that is larger than requested",
                  LARGER_FILE,
                  set(PVC_SIZE, "4Gi"))
              .with(Trait.LARGE_VOLUMES, Trait.REVERT_MAY_BE_REFUSED),
          of("keep the records in memory", set(ENGINE, Map.of("type", "memory", "data-size", GIB)))
              .with(Trait.ABANDONS_FILES),
          of(
              "refill all pods",
              set("operations[0]", Map.of("kind", "PodRestart", "id", "one", "refill", true))),
          of("add a rack", set("rackConfig.racks[1].id", 2))
              .after(set("rackConfig.racks[0].id", 1)),
          of("add external access", EXTERNAL_ACCESS),
          of("add external access that gets no address", EXTERNAL_ACCESS)
              .with(Trait.NO_ADDRESSES, Trait.CANNOT_FINISH),
          of("grow beyond the machines", set("size", 5)).with(Trait.CANNOT_FINISH),
          of("grow a full cluster beyond the machines", set("size", 5))
              .after(set(PVC_SIZE, "4Gi"))
              .revertedWith(LARGER_FILE)
              .with(Trait.FULL, Trait.CANNOT_FINISH),
          of("hibernate", set("lifecycle.hibernated", true)).with(Trait.HIBERNATES),
          of("restore without the status").with(Trait.RESTORES),
          of("scale down", set("size", 3)).on("4 pods").with(Trait.REMOVES_POD),
          of("add a namespace", namespaces(OTHER_NAMESPACE, StoredAccounts.NAMESPACE))
              .after(namespaces(OTHER_NAMESPACE), ROOM_FOR_TWO_FILES)
              .with(Trait.REVERT_NEEDS_CONSENT),
          of("remove a namespace", namespaces(StoredAccounts.NAMESPACE))
              .after(namespaces(StoredAccounts.NAMESPACE, OTHER_NAMESPACE), ROOM_FOR_TWO_FILES)
              .with(Trait.NEEDS_CONSENT),
          of("raise the factor from 1", set(FACTOR, 2)).on("3 pods with 1 replica"),
          of(
                  "replace the rack to shrink the volumes",
                  set("rackConfig.racks[0].id", 2),
                  NEW_FILE,
                  set(ENGINE + ".filesize", GIB),
                  set(PVC_SIZE, "2Gi"))
              .after(set("rackConfig.racks[0].id", 1), LARGER_FILE, set(PVC_SIZE, "4Gi"))
              .with(Trait.REMOVES_POD, Trait.REVERT_MAY_BE_REFUSED));

  /** What an edit needs or does, apart from the change of the spec. */
  enum Trait {
    /** A fault also hits while a restarted pod waits for the others to copy its records. */
    AWAITS_COPIES,
    /** The revert loads files that no running server has used, so they are not provably surplus. */
    ABANDONS_FILES,
    /** The operator cannot finish the edit, so the user reverts it in the end. */
    CANNOT_FINISH,
    /** The operator may refuse the revert. The user then keeps the edit. */
    REVERT_MAY_BE_REFUSED,
    /** When the edit has finished, the data grows beyond the former eviction threshold. */
    DATA_GROWS,
    /** The servers have stopped writes, so the operator cannot remove a pod that has joined. */
    FULL,
    /** Each volume is larger than its PVC requests, and no volume can be expanded. */
    LARGE_VOLUMES,
    /** No LoadBalancer Service and no machine has an external address. */
    NO_ADDRESSES,
    /** The user resumes the cluster in the end, so that the judges can read its records. */
    HIBERNATES,
    /** The resource and the pods are created again. The revert is a second restore. */
    RESTORES,
    /** The operator removes a pod, and must bring that pod back if service depends on it. */
    REMOVES_POD,
    /** The edit reaches no server until the user has accepted a loss. */
    NEEDS_CONSENT,
    /** The revert reaches no server until the user has accepted a loss. */
    REVERT_NEEDS_CONSENT
  }

  private static Edit of(String name, FieldEdit... change) {
    return of(name, List.of(change));
  }

  private static Edit of(String name, List<FieldEdit> change) {
    return new Edit(name, InitialCluster.parse("3 pods"), List.of(), change, List.of(), Set.of());
  }

  private static FieldEdit set(String path, Object value) {
    return new FieldEdit(path, JsonConverter.read(value));
  }

  /** Replaces the Aerospike namespaces. Each gets two replicas, and its own file on the PVC. */
  private static FieldEdit namespaces(String... names) {
    return set(NAMESPACES, Stream.of(names).map(Edit::namespace).toList());
  }

  private static Map<String, Object> namespace(String name) {
    Map<String, Object> engine =
        Map.of("type", "device", "file", "/opt/aerospike/data/" + name + ".dat", "filesize", GIB);
    // The order of a Map.of differs between JVMs, but the name of a run must determine that run.
    return new TreeMap<>(
        Map.of(
            "name",
            name,
            "replication-factor",
            2,
            "nsup-period",
            10,
            "storage-engine",
            new TreeMap<>(engine)));
  }

  private Edit on(String other) {
    return new Edit(name, InitialCluster.parse(other), preparation, change, withRevert, traits);
  }

  private Edit after(FieldEdit... fields) {
    return new Edit(name, cluster, List.of(fields), change, withRevert, traits);
  }

  private Edit revertedWith(FieldEdit field) {
    return new Edit(name, cluster, preparation, change, List.of(field), traits);
  }

  private Edit with(Trait... all) {
    return new Edit(name, cluster, preparation, change, withRevert, Set.of(all));
  }

  boolean has(Trait trait) {
    return traits.contains(trait);
  }

  /**
   * Returns whether no deleted record may return while nothing fails. That requires room, a second
   * replica, more pods than replicas, and an edit that does not stop all pods.
   */
  boolean mustKeepDeletes() {
    return Stream.of(Trait.FULL, Trait.HIBERNATES, Trait.RESTORES).noneMatch(this::has)
        && fewestReplicas() > 1
        && Math.max(cluster.replicas(), editedReplicas()) < cluster.pods();
  }

  JsonObject initialSpec() {
    JsonObject common = FieldEdit.applyAll(COMMON, cluster.spec(cluster.pods(), JsonObject.EMPTY));
    return FieldEdit.applyAll(preparation, common);
  }

  JsonObject editedSpec() {
    return FieldEdit.applyAll(change, initialSpec());
  }

  JsonObject revertedSpec() {
    return FieldEdit.applyAll(withRevert, initialSpec());
  }

  /** Returns the lower of the replication factors before and after the edit. */
  int fewestReplicas() {
    return Math.min(cluster.replicas(), editedReplicas());
  }

  private int editedReplicas() {
    JsonObject namespace =
        editedSpec().objects("aerospikeConfig", "namespaces").toList().getFirst();
    return namespace.integer("replication-factor").orElseThrow();
  }
}
