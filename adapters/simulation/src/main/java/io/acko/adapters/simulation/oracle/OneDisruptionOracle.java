package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterSpec;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that the operator disrupts a ready pod only after the previously disrupted pod is ready
 * again or permanently removed. The exceptions are:
 *
 * <ul>
 *   <li>Hibernation may stop all pods.
 *   <li>A batch may have the requested size, up to the running servers' replication factor minus
 *       one. For example, a factor of 3 allows two pods at once.
 *   <li>With {@code maxIgnorablePods}, a pod does not count while it is unscheduled after a drain
 *       or a repair.
 *   <li>A pod that has no PVC and has not started counts as removed once it is no longer in the
 *       spec. Its StatefulSet must remove the pods with higher ordinals first (ADR 0020).
 *   <li>A scale-down may make room for a pod that cannot join because the cluster has its maximum
 *       size.
 * </ul>
 */
public final class OneDisruptionOracle implements Oracle {
  private final ObjectStore store;
  private final SimulatedAerospike aerospike;
  private final OracleViolations violations;

  /**
   * The disrupted pods, by key. The value is the UID of the pod that the operator deleted, or the
   * empty string if a scale-down removes the pod.
   */
  private final Map<String, String> disrupted = new TreeMap<>();

  private final Set<String> existing = new TreeSet<>();

  /**
   * The pods whose last removal did not count as a new disruption, for example because a drain
   * evicted the pod or because the pod was not ready.
   */
  private final Set<String> repaired = new TreeSet<>();

  private boolean ignoresPods;

  /** The largest batch that a spec has requested since the last time without any disrupted pod. */
  private int maxBatch = 1;

  private final HibernationTracker hibernation = new HibernationTracker();

  public OneDisruptionOracle(
      ObjectStore store, SimulatedAerospike aerospike, OracleViolations violations) {
    this.store = store;
    this.aerospike = aerospike;
    this.violations = violations;
  }

  @Override
  public void changed(StoreChange change) {
    hibernation.changed(change);
    if (change.isOf(Kinds.CLUSTER)) {
      maxBatch =
          Math.max(
              disrupted.isEmpty() ? batch(change.before().spec()) : maxBatch,
              batch(change.after().spec()));
      ignoresPods = change.after().spec().at("rackConfig", "maxIgnorablePods").isPresent();
    } else if (change.isOfDatabasePod()) {
      pod(change);
    } else if (change.isOf(Kinds.STATEFUL_SET)
        && !hibernation.isAllowed()
        && change.by() == StoreWriter.OPERATOR
        && change.kind() == StoreChange.Kind.MODIFIED) {
      scaledDown(change);
    } else if (change.isOf(Kinds.STATEFUL_SET) && change.kind() == StoreChange.Kind.DELETED) {
      String of = change.key().sibling(Kinds.POD, change.key().name() + "-").toString();
      disrupted.keySet().removeIf(pod -> pod.startsWith(of) && pod.indexOf('-', of.length()) < 0);
    }
  }

  private void pod(StoreChange change) {
    StoredObject pod = change.after();
    String name = pod.key().toString();
    if (change.kind() == StoreChange.Kind.DELETED) {
      existing.remove(name);
    } else {
      existing.add(name);
    }
    boolean taken =
        change.by() == StoreWriter.OPERATOR
            && change.kind() != StoreChange.Kind.ADDED
            && change.before().pod().ready()
            && !change.before().terminating()
            && (pod.terminating() || change.kind() == StoreChange.Kind.DELETED);
    boolean isScaledDown = "".equals(disrupted.get(name));
    if (taken && !isScaledDown) {
      repaired.remove(name);
      take(name, pod.uid().text());
    } else if (!change.before().terminating()
        && (pod.terminating() || change.kind() == StoreChange.Kind.DELETED)) {
      repaired.add(name);
    }
    boolean back = pod.pod().ready() && !pod.terminating();
    boolean gone =
        change.kind() == StoreChange.Kind.DELETED && disrupted.getOrDefault(name, "").isEmpty();
    if ((back && !pod.uid().text().equals(disrupted.get(name))) || gone) {
      disrupted.remove(name);
    }
  }

  /**
   * A scaled-down pod counts as disrupted until it is gone. If the pod does not exist, for example
   * because a quota prevented its creation, it counts as gone at once.
   */
  private void scaledDown(StoreChange change) {
    Optional<Integer> before = replicas(change.before());
    Optional<Integer> after = replicas(change.after());
    if (before.isPresent() && after.isPresent() && after.get() < before.get()) {
      if (before.get() - after.get() > 1) {
        violations.reportBlocking(
            this, change.key() + " was scaled from " + before.get() + " to " + after.get());
      }
      String pod =
          change.key().sibling(Kinds.POD, change.key().name() + "-" + after.get()).toString();
      disrupted.keySet().removeAll(AvailabilityOracle.refusedPods(store, aerospike));
      take(pod, "");
      if (!existing.contains(pod)) {
        disrupted.remove(pod);
      }
    }
  }

  /**
   * Counts a pod as disrupted, and reports a violation if too many other pods are still disrupted.
   */
  private void take(String pod, String uid) {
    store.list(Kinds.POD).stream()
        .filter(
            other ->
                AvailabilityOracle.awaitsSidecarFix(store, other)
                    || isIgnorable(other)
                    || isEmptySurplus(other))
        .forEach(other -> disrupted.remove(other.key().toString()));
    if (disrupted.size() >= Math.min(maxBatch, toleratedStops()) && !disrupted.containsKey(pod)) {
      violations.reportBlocking(
          this, pod + " was disrupted while " + disrupted.keySet() + " were unavailable");
    }
    disrupted.put(pod, uid);
  }

  private boolean isIgnorable(StoredObject pod) {
    return ignoresPods && pod.pod().node().isEmpty() && repaired.contains(pod.key().toString());
  }

  private boolean isEmptySurplus(StoredObject pod) {
    String name = pod.key().name();
    return (pod.pod().node().isEmpty() || (!pod.pod().running() && !pod.terminating()))
        && store.list(Kinds.PVC).stream().noneMatch(pvc -> pvc.key().name().endsWith("-" + name))
        && store.list(Kinds.CLUSTER).stream()
            .noneMatch(cluster -> new ExpectedState(store, cluster).podNames().contains(name));
  }

  private static int batch(JsonObject spec) {
    int requested =
        ClusterSpec.read(spec)
            .restartBatch()
            .map(batch -> batch.of(ClusterSpec.MAX_SIZE))
            .orElse(1);
    return Math.max(1, requested);
  }

  /**
   * Returns how many pods may be down at once, based on the running servers. The replication factor
   * in the spec may not be in effect yet, because a factor of 1 is set only after a rollout.
   */
  private long toleratedStops() {
    long factor =
        aerospike.mesh().running().stream()
            .flatMap(server -> server.namespaces().stream())
            .mapToLong(data -> data.node().setting(data.namespace(), "replication-factor"))
            .min()
            .orElse(1);
    return Math.max(1, factor - 1);
  }

  private static Optional<Integer> replicas(StoredObject set) {
    return set.spec().get("replicas").flatMap(JsonValue::asInteger);
  }
}
