package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.conf.ConfNumbers;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks that the status requests consent to a data loss only when necessary: either continuing
 * would lose or endanger records, or the servers' statistics cannot rule that out. The oracle reads
 * the servers, their volumes and the JSON of the spec. It shares no code with the operator's
 * checks.
 */
public final class ConsentOracle implements Oracle, MeshListener {
  private static final Pattern REQUEST =
      Pattern.compile("accept the data loss.*?allow-data-loss=([\\w,:.$-]+)@");

  /**
   * How long a needless request may stay in the status. This is longer than the status may lag
   * behind the servers, and shorter than the interval at which the servers count their records.
   */
  private static final Duration TOLERANCE = Duration.ofSeconds(45);

  /** The operator may expect an eviction this close to its threshold, in percentage points. */
  private static final int MARGIN = 5;

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final SimulatedAerospike aerospike;
  private final OracleViolations violations;
  private final Map<String, Instant> needlessSince = new TreeMap<>();

  /** The most bytes that all servers together have stored at once, by namespace. */
  private final Map<String, Long> mostBytes = new TreeMap<>();

  private boolean wasFull;

  public ConsentOracle(
      SimulationEngine engine,
      ObjectStore store,
      SimulatedAerospike aerospike,
      OracleViolations violations) {
    this.engine = engine;
    this.store = store;
    this.aerospike = aerospike;
    this.violations = violations;
  }

  @Override
  public void full(Server server, StorageUsage usage) {
    wasFull = true;
  }

  /** An operator that does not run, or cannot write, cannot withdraw its request. */
  @Override
  public void onCrash() {
    needlessSince.clear();
  }

  @Override
  public void onReconcileEnd(ClusterKey key, ReconcileRunResult end) {
    if (end.memory().retries().awaitsStatus()) {
      needlessSince.clear();
    }
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (response instanceof IoResponse.NodesRead(var nodes)) {
      notePeaks();
      boolean allAnswered = nodes.values().stream().allMatch(node -> node.known().isPresent());
      store.get(ObjectKey.of(key)).ifPresent(cluster -> judge(cluster, allAnswered));
    } else if (call instanceof IoRequest.UpdateStatus
        && !(response instanceof IoResponse.Executed(StepOutcome outcome) && outcome.succeeded())) {
      needlessSince.clear();
    }
  }

  private void notePeaks() {
    Map<String, Long> bytes = new TreeMap<>();
    for (Server server : aerospike.mesh().running()) {
      for (NodeNamespace data : server.namespaces()) {
        bytes.merge(data.namespace(), server.recordBytes() * loadable(data), Long::sum);
      }
    }
    bytes.forEach((namespace, sum) -> mostBytes.merge(namespace, sum, Math::max));
  }

  /** Returns the number of live records, plus the evicted records that are still on disk. */
  private static long loadable(NodeNamespace data) {
    return data.objects().all() + data.bulk().dead();
  }

  /**
   * Returns how many bytes a server may load in a restart. No statistic tells how many removed
   * records are still on a disk (server 8.1.2), so the server may load all that the disk has ever
   * held.
   */
  private long bytesAfterRestart(Server server, NodeNamespace data, int pods) {
    long present = server.recordBytes() * loadable(data);
    boolean onDisk = !new DataFiles(server, data.namespace()).paths().isEmpty();
    return onDisk
        ? Math.max(present, mostBytes.getOrDefault(data.namespace(), 0L) / pods)
        : present;
  }

  private void judge(StoredObject cluster, boolean allAnswered) {
    Map<String, String> needless = new TreeMap<>();
    if (allAnswered && cluster.clusterStatus().observedGeneration() == cluster.generation()) {
      needless.putAll(requests(cluster));
      needless.keySet().removeIf(namespace -> isJustified(cluster, namespace));
    }
    needlessSince.keySet().retainAll(needless.keySet());
    needless.forEach(
        (namespace, message) -> {
          Instant since = needlessSince.computeIfAbsent(namespace, _ -> engine.now());
          if (engine.now().isAfter(since.plus(TOLERANCE))) {
            violations.reportNonBlocking(
                this, "consent is requested although no record is at risk: " + message);
          }
        });
  }

  /** Returns the message that asks for consent, by namespace. */
  private static Map<String, String> requests(StoredObject cluster) {
    Map<String, String> requests = new TreeMap<>();
    // The command repeats the entries that the user has already accepted.
    List<String> accepted =
        List.of(cluster.annotation(DataLossOverride.ANNOTATION).orElse("").split("[,@]", -1));
    for (Problem problem : cluster.clusterStatus().problems()) {
      Matcher request = REQUEST.matcher(ProblemText.withoutAction(problem));
      if (request.find()) {
        List<String> names = List.of(request.group(1).split(",", -1));
        names.stream()
            .filter(name -> !accepted.contains(name) || accepted.containsAll(names))
            .map(entry -> entry.split(":", -1)[0])
            .filter(name -> !refusesDrainsForOneReplica(cluster, problem, name))
            .forEach(name -> requests.put(name, ProblemText.withoutAction(problem)));
      }
    }
    return requests;
  }

  /**
   * Returns whether the problem refuses drains because the spec has a replication factor of 1. That
   * factor can take effect at any time, so drains must be refused in advance. The factor does not
   * justify a request for consent to a restart, because the operator restarts the pods before it
   * sets the factor.
   */
  private static boolean refusesDrainsForOneReplica(
      StoredObject cluster, Problem problem, String namespace) {
    JsonObject spec = ExpectedState.document(cluster);
    return problem.reason() == Reason.EVICTION_WOULD_LOSE_DATA
        && number(spec, "size") > 1
        && spec.objects("aerospikeConfig", "namespaces")
            .anyMatch(one -> one.has("name", namespace) && number(one, "replication-factor") == 1);
  }

  private boolean isJustified(StoredObject cluster, String namespace) {
    List<StoredObject> pods =
        store.list(Kinds.POD).stream()
            .filter(pod -> pod.label(ObjectNames.RACK_LABEL).isPresent() && !pod.isPreflightPod())
            .toList();
    if (!formOneCluster(pods)) {
      return true;
    }
    List<NodeNamespace> copies = new ArrayList<>();
    for (StoredObject pod : pods) {
      Server server = aerospike.server(pod.key()).orElseThrow();
      Optional<NodeNamespace> data = server.nodeNamespace(namespace);
      if (data.isEmpty()) {
        continue;
      }
      copies.add(data.get());
      JsonObject desired = desired(cluster, pod, namespace);
      if (losesCopy(cluster, pod, server, namespace, desired)
          || mayEvict(server, data.get(), desired, pods.size())) {
        return true;
      }
    }
    return lacksSecondCopies(copies, pods.size());
  }

  private boolean formOneCluster(List<StoredObject> pods) {
    int replicas = store.list(Kinds.STATEFUL_SET).stream().mapToInt(StoredObject::replicas).sum();
    return !pods.isEmpty()
        && pods.size() == replicas
        && pods.stream()
            .allMatch(
                pod ->
                    !pod.terminating()
                        && aerospike
                            .server(pod.key())
                            .filter(server -> server.isStableMemberOf(replicas))
                            .isPresent());
  }

  /** Returns the namespace as the spec has it for a pod; empty if it is removed. */
  private static JsonObject desired(StoredObject cluster, StoredObject pod, String namespace) {
    JsonObject config =
        ExpectedState.document(cluster)
            .objects("rackConfig", "racks")
            .filter(rack -> rack.text("id").equals(pod.label(ObjectNames.RACK_LABEL)))
            .map(rack -> rack.map("aerospikeConfig"))
            .filter(own -> own.has("namespaces"))
            .findFirst()
            .orElse(ExpectedState.document(cluster).map("aerospikeConfig"));
    return config
        .objects("namespaces")
        .filter(one -> one.has("name", namespace))
        .findFirst()
        .orElse(JsonObject.EMPTY);
  }

  /** Returns whether the pod's records are lost, and no other pod can keep them. */
  private boolean losesCopy(
      StoredObject cluster, StoredObject pod, Server server, String namespace, JsonObject desired) {
    if (desired.isEmpty()) {
      return true;
    }
    DataFiles stored = new DataFiles(server, namespace);
    JsonObject next = desired.map("storage-engine");
    List<String> files = stored.paths();
    List<String> nextFiles =
        Stream.of("file", "files", "device", "devices")
            .flatMap(key -> Stream.concat(next.text(key).stream(), next.list(key).texts().stream()))
            .toList();
    // Any recreated pod starts with the new storage settings, so all pods could lose their records
    // at once.
    if (!nextFiles.containsAll(files)
        || (!files.isEmpty() && movesPvc(cluster, pod))
        || (!files.isEmpty()
            && number(next, "filesize") < server.setting(namespace, "storage-engine.filesize"))) {
      return true;
    }
    boolean stopsAllCopies =
        server.clusterView().size() == 1
            || ExpectedState.document(cluster).map("lifecycle").isTrue("hibernated");
    boolean returnsWithRecords =
        !files.isEmpty()
            && !next.isTrue("cold-start-empty")
            && !ExpectedState.document(cluster).map("storage").isTrue("deleteLocalStorageOnRestart")
            && stored.areOnLastingPvcs(store);
    return stopsAllCopies && !returnsWithRecords;
  }

  /**
   * Returns whether the spec mounts a PVC of the pod at another path, or mounts another part of the
   * PVC.
   */
  private static boolean movesPvc(StoredObject cluster, StoredObject pod) {
    for (JsonObject volume :
        ExpectedState.document(cluster).objects("storage", "volumes").toList()) {
      JsonObject next = volume.map("aerospike");
      boolean moved =
          pod.spec()
              .objects("containers")
              .filter(container -> container.has("name", ObjectNames.SERVER_CONTAINER))
              .flatMap(server -> server.objects("volumeMounts"))
              .filter(mount -> mount.text("name").equals(volume.text("name")))
              .noneMatch(
                  mount ->
                      mount.text("mountPath").equals(next.text("path"))
                          && mount.text("subPath").equals(next.text("subPath")));
      JsonObject claim = volume.map("source").map("persistentVolume");
      if (moved && !claim.isEmpty() && !claim.has("volumeMode", "Block")) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether the server may evict records in the worst case: one pod is down, and the lower
   * of the old and the new limits applies.
   */
  private boolean mayEvict(Server server, NodeNamespace data, JsonObject desired, int pods) {
    String namespace = data.namespace();
    if (server.evictionCutoff(namespace) > 0) {
      return true;
    }
    JsonObject next = desired.map("storage-engine");
    long replicas =
        Math.max(
            server.setting(namespace, "replication-factor"), number(desired, "replication-factor"));
    double growth =
        (double) replicas
            / server.setting(namespace, "replication-factor")
            * pods
            / Math.max(1, pods - 1);
    double records = growth * loadable(data);
    long size =
        server.setting(namespace, "storage-engine.filesize")
            + server.setting(namespace, "storage-engine.data-size");
    long nextSize = number(next, "filesize") + number(next, "data-size");
    double total =
        StorageUsage.of(server, data).total()
            * (nextSize > 0 && nextSize < size ? (double) nextSize / size : 1);
    long budget =
        lowerLimit(
            server.setting(namespace, "indexes-memory-budget"),
            number(desired, "indexes-memory-budget"));
    return reaches(
            growth * bytesAfterRestart(server, data, pods) / total,
            lowerLimit(
                server.setting(namespace, "storage-engine.evict-used-pct"),
                number(next, "evict-used-pct")))
        || (budget > 0
            && reaches(
                records * StorageUsage.INDEX_ENTRY_BYTES / budget,
                lowerLimit(
                    server.setting(namespace, "evict-indexes-memory-pct"),
                    number(desired, "evict-indexes-memory-pct"))));
  }

  private static boolean reaches(double share, long threshold) {
    return threshold > 0 && 100 * share + MARGIN >= threshold;
  }

  /**
   * Returns the lower of two limits. Ignores a limit of 0, which means that the limit is disabled.
   */
  private static long lowerLimit(long one, long other) {
    return one == 0 || other == 0 ? one + other : Math.min(one, other);
  }

  /**
   * Returns whether a cluster of several pods may have only one copy of some records. Updates of
   * such a record are lost while its pod is down.
   */
  private boolean lacksSecondCopies(List<NodeNamespace> copies, int pods) {
    if (pods == 1) {
      return false;
    }
    return wasFull
        || copies.size() < pods
        || copies.stream()
            .anyMatch(data -> data.node().setting(data.namespace(), "replication-factor") == 1)
        || copies.stream()
                .mapToLong(data -> data.objects().replica() - data.objects().master())
                .sum()
            < 0;
  }

  private static long number(JsonObject section, String name) {
    return section.text(name).flatMap(ConfNumbers::size).map(Number::longValue).orElse(0L);
  }
}
