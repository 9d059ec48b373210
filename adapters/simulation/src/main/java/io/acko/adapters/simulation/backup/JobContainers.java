package io.acko.adapters.simulation.backup;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.backup.job.JobReport;
import io.acko.domain.backup.job.JobRequest;
import io.acko.domain.backup.job.JobResult;
import io.acko.domain.backup.job.JobTask;
import io.acko.domain.backup.job.StoreDecisions;
import io.acko.domain.backup.store.BackupData;
import io.acko.domain.backup.store.Expirations;
import io.acko.domain.backup.store.StoreContents;
import io.acko.domain.backup.store.StoreOperation;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.RestoreSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Simulates the containers of one Job's pod, and recognizes each container by its name. Containers
 * with the operator's image call {@link StoreDecisions}, as they do in production. The other
 * containers move records and files in several actions, and time passes between the actions.
 */
final class JobContainers {

  /** A scan, a restore or a deletion takes this many actions, so that a fault can interrupt it. */
  private static final int PARTS = 2;

  /** A value with this prefix stands for an object that a client serialized. */
  static final String SERIALIZED = "serialized:";

  private final SimulationEngine engine;
  private final SimulatedAerospike aerospike;
  private final SimulatedBackupStore store;
  private final List<String> keys;
  private final StoredObject pod;
  private final JobRequest request;

  // These fields model the scratch volume, in which containers pass results to later containers.
  private final Map<String, Integer> written = new TreeMap<>();
  private final Map<String, Map<Instant, Long>> expiring = new TreeMap<>();
  private final List<StoreOperation> changes = new ArrayList<>();
  private StoreContents fetched = StoreContents.EMPTY;
  private Optional<BackupData> measured = Optional.empty();
  private Optional<JobResult> result = Optional.empty();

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
    request =
        of(pod).stream()
            .flatMap(container -> request(container).stream())
            .findFirst()
            .flatMap(JobRequest::parse)
            .orElseThrow();
  }

  /** Returns the containers of a pod in the order in which they run. */
  static List<JsonObject> of(StoredObject pod) {
    return Stream.of("initContainers", "containers")
        .flatMap(list -> pod.spec().list(list).maps().stream())
        .toList();
  }

  /**
   * Returns whether a container only computes a decision from what earlier containers have left. It
   * accesses neither the store nor the servers, so their faults cannot affect it.
   */
  static boolean decides(JsonObject container) {
    return request(container).isPresent();
  }

  private static Optional<String> request(JsonObject container) {
    return container.list("env").maps().stream()
        .filter(variable -> variable.has("name", JobRequest.VARIABLE))
        .flatMap(variable -> variable.text("value").stream())
        .map(value -> value.replace("$$", "$"))
        .findFirst();
  }

  boolean hasFailed() {
    return result.orElse(null) instanceof JobResult.Failed;
  }

  /** Returns the termination message of the last container, or of the one that has failed. */
  String message() {
    return JobReport.text(result.orElseThrow());
  }

  List<Runnable> actions(JsonObject container) {
    String name = container.text("name").orElseThrow();
    return switch (name) {
      case "read-store" -> List.of(inStore(() -> fetched = store.contents()));
      case "read-backup" -> List.of(inStore(this::readBackup));
      case "prepare-store", "write-manifest" ->
          List.of(inStore(() -> changes.forEach(store::apply)));
      case "change-store" -> inParts(part -> part(changes, part).forEach(store::apply));
      case "check-cluster", "create-indexes" -> List.of(this::checkCluster);
      case "back-up" -> inParts(this::scan);
      case "restore" -> inParts(this::restore);
      case "plan-backup" -> List.of(this::planBackup);
      case "plan-restore" -> List.of(this::planRestore);
      case "judge-backup", "judge-restore", "find-backup", "list-backups", "plan-deletion" ->
          List.of(this::decide);
      default -> throw new IllegalArgumentException("The simulation has no container " + name);
    };
  }

  private List<Runnable> inParts(IntConsumer part) {
    return IntStream.range(0, PARTS).mapToObj(index -> inStore(() -> part.accept(index))).toList();
  }

  /**
   * Wraps an action that needs the store. During an outage, the Job fails instead of running it.
   */
  private Runnable inStore(Runnable action) {
    return () ->
        store
            .outage()
            .ifPresentOrElse(reason -> fail(reason, "The store refuses the request"), action);
  }

  private void readBackup() {
    fetched = store.contents();
    measured = Optional.of(store.measure(id()));
  }

  private void planBackup() {
    JobTask.Backup task = (JobTask.Backup) request.task();
    String owner = task.scheduleName().orElse(request.ownerUid().text());
    changes.addAll(decisions().cleanUp(id(), owner));
    changes.add(decisions().claim(id(), owner));
  }

  private void planRestore() {
    decisions()
        .verify(id(), measured.orElseThrow().checksums())
        .ifPresent(damage -> result = Optional.of(damage));
  }

  private void decide() {
    StoreDecisions.Decision decision =
        switch (request.task()) {
          case JobTask.Backup task -> decisions().complete(task, id(), measured.orElseThrow());
          case JobTask.Find task -> new StoreDecisions.Decision(List.of(), decisions().find(task));
          case JobTask.Restore task -> new StoreDecisions.Decision(List.of(), restored(task));
          case JobTask.ListBackups task -> decisions().list(task);
          case JobTask.Describe task -> decisions().describe(task);
          case JobTask.Delete task -> decisions().delete(task);
        };
    changes.clear();
    changes.addAll(decision.operations());
    result = Optional.of(decision.result());
  }

  private StoreDecisions decisions() {
    return new StoreDecisions(
        request.cluster(), request.destination().url(), fetched, engine.now());
  }

  /**
   * Scans one part of the keys. If all replicas of a partition are lost, the scan treats the
   * partition as empty, as a real scan does.
   */
  private void scan(int part) {
    JobTask.Backup task = (JobTask.Backup) request.task();
    if (!hasDirectory()) {
      return;
    }
    for (String namespace : task.namespaces()) {
      SortedMap<String, String> records = store.dataFile(id(), namespace);
      Map<Instant, Long> byTime = expiring.computeIfAbsent(namespace, _ -> new TreeMap<>());
      for (String key : part(keys, part)) {
        switch (connect(namespace)
            .map(path -> path.read(key))
            .orElse(new DataPath.Read.Unavailable("no node answers"))) {
          case DataPath.Read.Found(String value, int _) -> {
            records.put(key, value.startsWith(SERIALIZED) ? SimulatedBackupStore.NIL : value);
            connect(namespace)
                .flatMap(path -> path.expiration(key))
                .ifPresent(time -> byTime.merge(time, 1L, Long::sum));
          }
          case DataPath.Read.NotFound _ -> {}
          case DataPath.Read.Unavailable(String why) -> {
            fail(FailureReason.JOB_FAILED, why);
            return;
          }
        }
      }
      store.setExpirations(id(), namespace, Expirations.of(engine.now(), records.size(), byTime));
    }
  }

  private void checkCluster() {
    Optional<String> key = Optional.of(servers().clusterKey());
    nodes()
        .filter(node -> !aerospike.info(node, "cluster-stable:").equals(key))
        .findFirst()
        .ifPresent(
            node ->
                fail(
                    FailureReason.CLUSTER_CHANGED,
                    node.name() + " no longer reports the cluster key"));
  }

  private void restore(int part) {
    JobTask.Restore task = (JobTask.Restore) request.task();
    if (!hasDirectory()) {
      return;
    }
    boolean overwrites = task.existingRecords() == RestoreSpec.ExistingRecords.OVERWRITE;
    for (String namespace : task.namespaces()) {
      SortedMap<String, String> records = store.dataFile(id(), namespace);
      for (Map.Entry<String, String> record : part(List.copyOf(records.entrySet()), part)) {
        Optional<DataPath> path = connect(namespace);
        if (!overwrites
            && path.isPresent()
            && path.get().read(record.getKey()) instanceof DataPath.Read.Found) {
          continue;
        }
        long now = engine.now().toEpochMilli();
        if (path.isEmpty()
            || !(path.get().write(record.getKey(), record.getValue(), now)
                instanceof DataPath.Write.Acked)) {
          fail(FailureReason.JOB_FAILED, "A write has failed");
          return;
        }
        written.merge(namespace, 1, Integer::sum);
      }
    }
  }

  private JobResult restored(JobTask.Restore task) {
    List<JobResult.RestoredNamespace> counts = new ArrayList<>();
    for (String name : task.namespaces()) {
      int count = written.getOrDefault(name, 0);
      long existed = measured.orElseThrow().records(name) - count;
      counts.add(new JobResult.RestoredNamespace(name, count, /* expired= */ 0, existed));
    }
    return new JobResult.Restored(counts, List.of());
  }

  /** Fails this Job if another Job has deleted the backup's directory meanwhile. */
  private boolean hasDirectory() {
    if (store.directories().contains(id().text())) {
      return true;
    }
    fail(FailureReason.JOB_FAILED, "Files are missing");
    return false;
  }

  private void fail(FailureReason reason, String message) {
    result = Optional.of(new JobResult.Failed(new Failure.PodFailed(reason, message)));
  }

  private Optional<DataPath> connect(String namespace) {
    return nodes().flatMap(node -> aerospike.through(node, namespace).stream()).findFirst();
  }

  /** The DNS name of a node starts with the name of its pod. */
  private Stream<ObjectKey> nodes() {
    return servers().nodes().stream()
        .map(JobTask.Node::host)
        .map(host -> pod.key().sibling(Kinds.POD, host.substring(0, host.indexOf('.'))));
  }

  private JobTask.Servers servers() {
    return request.task() instanceof JobTask.Backup backup
        ? backup.servers()
        : ((JobTask.Restore) request.task()).servers();
  }

  private BackupId id() {
    if (request.task() instanceof JobTask.Backup backup) {
      String attempt = JsonDigest.of(pod.uid().text()).substring(0, 8);
      return new BackupId(BackupId.prefix(backup.startedAt(), backup.backupName()) + "-" + attempt);
    }
    return ((JobTask.Restore) request.task()).backup();
  }

  /** Returns one part of a list. For example, five items are split into three and two. */
  private static <T> List<T> part(List<T> all, int part) {
    return all.subList(
        Math.ceilDiv(all.size() * part, PARTS), Math.ceilDiv(all.size() * (part + 1), PARTS));
  }
}
