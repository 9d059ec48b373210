package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Checks that a cluster hibernates with the pods and the server version of its spec, and that it
 * resumes with the same pods, version and namespaces, whatever was edited in between.
 */
public final class ResumeOracle implements Oracle {
  /** The lines of aerospike.conf that decide which records a server finds and keeps. */
  private static final Pattern STORAGE =
      Pattern.compile(
          "(namespace|replication-factor|storage-engine|file|filesize|device|cold-start-empty"
              + "|evict-\\S+) .*");

  private final ObjectStore store;
  private final OracleViolations violations;

  /** How each pod ran when hibernation started; empty once the cluster has resumed. */
  private final Map<String, Server> stopped = new TreeMap<>();

  private record Server(String version, List<String> storage) {}

  public ResumeOracle(ObjectStore store, OracleViolations violations) {
    this.store = store;
    this.violations = violations;
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOf(Kinds.CLUSTER)) {
      cluster(change);
    } else if (change.isOfDatabasePod() && change.kind() == StoreChange.Kind.ADDED) {
      created(change.after());
    }
  }

  /**
   * Tracks the start and end of a hibernation. If the user erases the status, the hibernation still
   * continues.
   */
  private void cluster(StoreChange change) {
    boolean isRecorded = change.after().clusterStatus().operatorState().hibernation().isPresent();
    boolean wasRecorded = change.before().clusterStatus().operatorState().hibernation().isPresent();
    if (change.isRemoved() || (wasRecorded && !isRecorded && change.by() == StoreWriter.OPERATOR)) {
      stopped.clear();
    } else if (isRecorded && !wasRecorded && stopped.isEmpty() && !isAdoptedWhileStopped()) {
      started(change.after());
    }
  }

  /**
   * Returns whether all StatefulSets already have 0 replicas. This happens when a recreated
   * AerospikeCluster adopts the StatefulSets of a hibernated cluster. No new hibernation starts
   * then.
   */
  private boolean isAdoptedWhileStopped() {
    Collection<StoredObject> sets = store.list(Kinds.STATEFUL_SET);
    return !sets.isEmpty() && sets.stream().allMatch(set -> set.replicas() == 0);
  }

  private void started(StoredObject cluster) {
    List<String> expected = new ExpectedState(store, cluster).podNames();
    String version = version(ExpectedState.spec(cluster).image());
    for (StoredObject pod : store.list(Kinds.POD)) {
      if (pod.isPreflightPod() || !pod.pod().ready() || pod.terminating()) {
        continue;
      }
      if (!expected.contains(pod.key().name()) || !server(pod).version().equals(version)) {
        violations.reportBlocking(
            this, "hibernation started before the rollout reached " + pod.key());
      }
    }
    for (StoredObject set : store.list(Kinds.STATEFUL_SET)) {
      for (int ordinal = 0; ordinal < set.replicas(); ordinal++) {
        stopped.put(set.key().name() + "-" + ordinal, new Server(version, storage(set)));
      }
    }
    if (!stopped.keySet().equals(new TreeSet<>(expected))) {
      violations.reportBlocking(
          this, "hibernation started with " + stopped.keySet() + " of " + expected);
    }
  }

  private void created(StoredObject pod) {
    Server before = stopped.get(pod.key().name());
    if (!stopped.isEmpty() && !server(pod).equals(before)) {
      violations.reportBlocking(
          this, pod.key() + " resumes as " + server(pod) + ", not as " + before);
    }
  }

  private Server server(StoredObject pod) {
    String image =
        pod.spec()
            .objects("containers")
            .filter(container -> container.has("name", ObjectNames.SERVER_CONTAINER))
            .flatMap(container -> container.text("image").stream())
            .findFirst()
            .orElse("");
    String set = pod.key().name().replaceFirst("-\\d+$", "");
    return new Server(version(image), storage(pod, set));
  }

  private List<String> storage(StoredObject set) {
    return storage(set, set.key().name());
  }

  private List<String> storage(StoredObject sibling, String set) {
    return store.get(sibling.key().sibling(ObjectKind.CONFIG_MAP.kind(), set + "-config")).stream()
        .flatMap(map -> map.written().text("data", "aerospike.conf").stream())
        .flatMap(String::lines)
        .map(String::strip)
        .filter(STORAGE.asMatchPredicate())
        .toList();
  }

  private static String version(String image) {
    String withoutDigest = image.replaceFirst("@.*", "");
    return withoutDigest.substring(withoutDigest.lastIndexOf(':') + 1);
  }
}
