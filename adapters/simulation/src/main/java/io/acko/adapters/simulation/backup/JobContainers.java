package io.acko.adapters.simulation.backup;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.backup.SimulatedBackupStore.Lineage;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Does what the scripts of one Job's pod do. Each container is a list of actions, between which
 * time passes. A container is recognized by its name, and reads the same variables as its script.
 */
final class JobContainers {

  /** A scan or a restore takes this many actions, so that a fault can hit in the middle. */
  private static final int PARTS = 2;

  private final SimulatedAerospike aerospike;
  private final SimulatedBackupStore store;
  private final List<String> keys;
  private final StoredObject pod;
  private final SimulationEngine engine;
  private final Map<String, String> variables = new TreeMap<>();
  private final Map<String, Integer> written = new TreeMap<>();
  private JsonObject result = JsonObject.EMPTY;

  /** A part of a script. It returns the termination message of a failure, if it fails. */
  interface Action extends Supplier<Optional<String>> {}

  JobContainers(
      SimulationEngine engine,
      SimulatedAerospike aerospike,
      SimulatedBackupStore store,
      List<String> keys,
      StoredObject pod) {
    this.engine = engine;
    this.aerospike = aerospike;
    this.store = store;
    this.keys = keys;
    this.pod = pod;
  }

  /** Returns the termination message of the last container. */
  String result() {
    return JsonPrinter.print(result);
  }

  List<Action> start(JsonObject container) {
    container
        .list("env")
        .maps()
        .forEach(
            one -> variables.put(one.text("name").orElseThrow(), one.text("value").orElse("")));
    String name = container.text("name").orElseThrow();
    return switch (name) {
      case "check-store" -> List.of(inStore(this::prepare));
      case "back-up" -> inParts(this::scan);
      case "check-cluster", "prepare-cluster" -> List.of(this::checkCluster);
      case "write-manifest" -> List.of(inStore(this::writeManifest));
      case "find-backup" -> List.of(inStore(this::find));
      case "verify-checksums" -> List.of(inStore(this::requireBackup));
      case "restore" -> inParts(this::restore);
      case "list-backups" -> List.of(inStore(this::list));
      case "delete-backups" ->
          List.of(
              inStore(() -> forEachOwned(id -> store.setComplete(id, false))),
              inStore(() -> forEachOwned(id -> store.directories().remove(id))));
      default -> throw new IllegalArgumentException("The simulation has no container " + name);
    };
  }

  private List<Action> inParts(IntFunction<Optional<String>> part) {
    return IntStream.range(0, PARTS).mapToObj(index -> inStore(() -> part.apply(index))).toList();
  }

  private Action inStore(Action action) {
    return () ->
        store
            .outage()
            .map(reason -> reason.text() + " The store refuses the request")
            .or(this::requireDirectory)
            .or(action);
  }

  private Optional<String> prepare() {
    owned().toList().reversed().stream()
        .takeWhile(id -> !store.complete().contains(id))
        .forEach(id -> store.directories().remove(id));
    variables.put(
        "BACKUP_ID", variable("ID_PREFIX") + "-" + JsonDigest.of(pod.uid().text()).substring(0, 8));
    store
        .directories()
        .put(
            id(),
            new SimulatedBackupStore.Directory(variable("OWNER_FILE"), new TreeMap<>(), false));
    return Optional.empty();
  }

  /** Like the real scan, it takes a partition whose replicas are all gone for an empty one. */
  private Optional<String> scan(int part) {
    for (String namespace : words("NAMESPACES")) {
      SortedMap<String, String> records =
          directory().records().computeIfAbsent(namespace, _ -> new TreeMap<>());
      for (String key : part(keys, part)) {
        switch (connect(namespace)
            .map(path -> path.read(key))
            .orElse(new DataPath.Read.Unavailable("no node answers"))) {
          case DataPath.Read.Found(String value, int _) -> records.put(key, value);
          case DataPath.Read.NotFound _ -> {}
          case DataPath.Read.Unavailable(String why) -> {
            return Optional.of("JobFailed " + why);
          }
        }
      }
    }
    return Optional.empty();
  }

  private Optional<String> checkCluster() {
    return nodes()
        .filter(
            node ->
                !aerospike
                    .info(node, "cluster-stable:")
                    .equals(Optional.of(variable("CLUSTER_KEY"))))
        .map(node -> "ClusterChanged " + node.name() + " no longer reports the cluster key")
        .findFirst();
  }

  private Optional<String> writeManifest() {
    store.setLineage(id(), lineage());
    store.setComplete(id(), true);
    return report("BackedUp", JsonObject.of("backup", summary()));
  }

  /** The next attempt may have deleted the files of a pod that still runs. */
  private Optional<String> requireDirectory() {
    boolean writes = variables.containsKey("ID_PREFIX") && variables.containsKey("BACKUP_ID");
    return Optional.of("JobFailed Files are missing")
        .filter(_ -> writes && !store.directories().containsKey(id()));
  }

  private Lineage lineage() {
    Lineage own =
        new Lineage(Lineage.GOOD, id(), variable("CLUSTER_UID"), variable("NO_LOSS_SINCE"));
    if (store.complete().isEmpty()) {
      return own;
    }
    String last = store.complete().getLast();
    boolean restored =
        store.good().getLast().equals(variable("RESTORED_ID"))
            && last.compareTo(variable("RESTORED_AT")) < 0;
    String previous = restored ? store.good().getLast() : last;
    Lineage before = store.lineage(previous).orElse(own);
    if (!restored && !before.clusterUid().equals(own.clusterUid())) {
      return own.interrupted("NewCluster", id());
    }
    if (!restored && !before.noLossSince().equals(own.noLossSince())) {
      return own.interrupted("LossReported", id());
    }
    boolean dropped =
        words("NAMESPACES").stream()
            .filter(name -> !words("CACHES").contains(name))
            .anyMatch(
                name -> 3 * store.keys(id(), name).size() < 2 * store.keys(previous, name).size());
    return dropped
        ? own.interrupted("RecordsDropped", id())
        : own.interrupted(before.state(), before.since());
  }

  private Optional<String> find() {
    if (id().isEmpty()) {
      if (store.complete().isEmpty()) {
        return report("NoBackup", JsonObject.EMPTY);
      }
      variables.put("BACKUP_ID", store.good().getLast());
    }
    return requireBackup().or(() -> report("Found", JsonObject.of("backup", summary())));
  }

  private Optional<String> requireBackup() {
    return store.complete().contains(id())
        ? Optional.empty()
        : Optional.of("BackupNotFound " + id() + " has no manifest");
  }

  private Optional<String> restore(int part) {
    List<JsonObject> counts = new ArrayList<>();
    for (var namespace : directory().records().entrySet()) {
      String name = namespace.getKey();
      if (!words("NAMESPACES").contains(name)) {
        continue;
      }
      SortedMap<String, String> records = namespace.getValue();
      for (String key : part(List.copyOf(records.keySet()), part)) {
        Optional<DataPath> path = connect(name);
        if (!variable("EXISTING_RECORDS").equals("Overwrite")
            && path.filter(one -> one.read(key) instanceof DataPath.Read.Found).isPresent()) {
          continue;
        }
        String value = records.getOrDefault(key, "");
        if (path.filter(
                one ->
                    one.write(key, value, engine.now().toEpochMilli())
                        instanceof DataPath.Write.Acked)
            .isEmpty()) {
          return Optional.of("JobFailed A write has failed");
        }
        written.merge(name, 1, Integer::sum);
      }
      int count = written.getOrDefault(name, 0);
      counts.add(
          JsonObject.build()
              .put("name", name)
              .put("written", count)
              .put("expired", 0)
              .put("existed", records.size() - count)
              .build());
    }
    return report("Restored", JsonObject.of("namespaces", JsonArray.of(counts)));
  }

  private Optional<String> list() {
    store.confirm(variable("CONFIRM"));
    List<String> complete =
        Lineage.DECIDED.stream()
            .flatMap(state -> owned().filter(id -> store.state(id).equals(state)))
            .filter(store.complete()::contains)
            .toList();
    return report(
        "Listed",
        JsonObject.build()
            .put("completeCount", complete.size())
            .put("complete", JsonArray.ofTexts(complete))
            .build());
  }

  private Optional<String> forEachOwned(Consumer<String> deletion) {
    owned().filter(words("BACKUP_IDS")::contains).toList().forEach(deletion);
    return report("Deleted", JsonObject.EMPTY);
  }

  private Stream<String> owned() {
    return store.directories().entrySet().stream()
        .filter(one -> one.getValue().owner().equals(variable("OWNER_FILE")))
        .map(Map.Entry::getKey);
  }

  private JsonObject summary() {
    List<JsonObject> namespaces = new ArrayList<>();
    directory()
        .records()
        .forEach(
            (name, records) ->
                namespaces.add(
                    JsonObject.build()
                        .put("name", name)
                        .put("records", records.size())
                        .put("dataBytes", records.size() * store.recordBytes())
                        .put("indexes", 0)
                        .build()));
    return JsonObject.build()
        .put("id", id())
        .put("serverVersion", "simulated")
        .put("sizeBytes", 0)
        .put("namespaces", JsonArray.of(namespaces))
        .build();
  }

  private Optional<String> report(String kind, JsonObject fields) {
    String unconfirmed =
        store.complete().reversed().stream()
            .limit(1)
            .filter(id -> !store.good().contains(id))
            .map(id -> id + " " + store.state(id))
            .findAny()
            .orElse("");
    result =
        fields.overlaidBy(JsonObject.ofTexts(Map.of("result", kind, "unconfirmed", unconfirmed)));
    return Optional.empty();
  }

  private Optional<DataPath> connect(String namespace) {
    return nodes().flatMap(node -> aerospike.through(node, namespace).stream()).findFirst();
  }

  /** An address starts with the name of the pod. */
  private Stream<ObjectKey> nodes() {
    return words("NODES").stream()
        .map(address -> pod.key().sibling(Kinds.POD, address.substring(0, address.indexOf('.'))));
  }

  private static List<String> part(List<String> all, int part) {
    return all.subList(all.size() * part / PARTS, all.size() * (part + 1) / PARTS);
  }

  private SimulatedBackupStore.Directory directory() {
    return Optional.ofNullable(store.directories().get(id())).orElseThrow();
  }

  private String id() {
    return variable("BACKUP_ID");
  }

  private List<String> words(String name) {
    return List.of(variable(name).split("[ ,]", -1));
  }

  private String variable(String name) {
    return Optional.ofNullable(variables.get(name))
        .orElseThrow(() -> new IllegalStateException("No variable " + name));
  }
}
