package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Counts how often the operator creates and deletes each object, so that a test can compare the
 * counts with those of a fault-free run.
 *
 * <p>Also reports the deletion of an object that is still needed: the PVC of a pod that remains in
 * its StatefulSet, or the StatefulSet or ConfigMap of a rack in the spec. The method {@code
 * deleted} has the exceptions.
 */
public final class WriteBudgetOracle implements Oracle {
  private final ObjectStore store;
  private final OracleViolations violations;
  private final SortedMap<String, Integer> counts = new TreeMap<>();

  /** Each cluster as the operator last observed it. */
  private final Map<ClusterKey, ClusterResource> seen = new TreeMap<>();

  /** The UIDs of the pods whose Kubernetes node has been unreachable. */
  private final Set<String> lostPods = new TreeSet<>();

  public WriteBudgetOracle(ObjectStore store, OracleViolations violations) {
    this.store = store;
    this.violations = violations;
  }

  @Override
  public void onCrash() {
    seen.clear();
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (response instanceof IoResponse.Observed(ReadResult.Found(ObservedCluster view))) {
      seen.put(key, view.resource());
    }
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOfDatabasePod() && change.after().pod().nodeUnreachable()) {
      lostPods.add(change.after().uid().text());
    }
    if (change.by() != StoreWriter.OPERATOR || change.isOf(Kinds.EVENT)) {
      return;
    }
    boolean goes =
        change.kind() == StoreChange.Kind.DELETED
            || (change.after().terminating() && !change.before().terminating());
    if (change.kind() == StoreChange.Kind.ADDED) {
      counts.merge("create " + change.key(), 1, Integer::sum);
    } else if (goes && !change.before().terminating()) {
      counts.merge("delete " + change.key(), 1, Integer::sum);
      deleted(change.before());
    }
  }

  private void deleted(StoredObject object) {
    ObjectKey key = object.key();
    if (hasNeverHadPods(object)) {
      return; // The operator replaces such a StatefulSet to change its immutable PVC templates.
    }
    if (hasAbsentStorageClass(object)) {
      return; // The object can never hold data, so the operator has to replace it.
    }
    if (key.kind().equals(Kinds.PVC)) {
      pods()
          .filter(pod -> key.name().endsWith("-" + pod))
          .filter(pod -> !isReleased(object, pod) && !isOfLostPod(object, pod))
          .forEach(
              pod ->
                  violations.reportBlocking(
                      this, key + " was deleted although pod " + pod + " remains"));
    } else if (seen.values().stream().anyMatch(cluster -> wants(cluster, key))) {
      violations.reportBlocking(this, key + " was deleted although its rack is in the spec");
    }
  }

  /**
   * Returns whether the object is a StatefulSet that was created with 0 replicas, and whose spec
   * has not changed since. This happens when a rack is added to a cluster that already has the
   * maximum of eight pods.
   */
  private static boolean hasNeverHadPods(StoredObject object) {
    return object.key().kind().equals(Kinds.STATEFUL_SET)
        && object.generation() == 1
        && object.replicas() == 0;
  }

  private static boolean hasAbsentStorageClass(StoredObject object) {
    return !object.body().map("status").has("phase", "Bound")
        && Stream.concat(Stream.of(object.written()), object.spec().objects("volumeClaimTemplates"))
            .anyMatch(
                claim ->
                    claim
                        .map("spec")
                        .has("storageClassName", SimulatedKubernetes.ABSENT_STORAGE_CLASS));
  }

  /**
   * Whether deleteLocalStorageOnRestart allows the deletion of the PVC now. Either the pod must be
   * terminating, or the volume must be lost.
   */
  private boolean isReleased(StoredObject claim, String pod) {
    boolean asked =
        seen.values().stream()
            .map(cluster -> cluster.spec().document().map("storage"))
            .filter(
                storage -> storage.text("deleteLocalStorageOnRestart").equals(Optional.of("true")))
            .flatMap(storage -> storage.list("localStorageClasses").texts().stream())
            .anyMatch(name -> claim.spec().text("storageClassName").equals(Optional.of(name)));
    boolean isLost =
        claim.spec().text("volumeName").orElse("").startsWith(SimulatedKubernetes.LOST_VOLUME);
    return asked
        && (isLost
            || store
                .get(claim.key().sibling(Kinds.POD, pod))
                .filter(StoredObject::terminating)
                .isPresent());
  }

  /** Whether replaceLostPodsAfter applies to the PVC, and the node of its pod was lost. */
  private boolean isOfLostPod(StoredObject claim, String pod) {
    boolean asked =
        seen.values().stream()
            .map(cluster -> cluster.spec().document())
            .filter(spec -> spec.at("lifecycle", "replaceLostPodsAfter").isPresent())
            .flatMap(spec -> spec.map("storage").list("localStorageClasses").texts().stream())
            .anyMatch(name -> claim.spec().text("storageClassName").equals(Optional.of(name)));
    return asked
        && store
            .get(claim.key().sibling(Kinds.POD, pod))
            .filter(one -> lostPods.contains(one.uid().text()))
            .isPresent();
  }

  /** Returns the desired pod names of all clusters that are not being deleted. */
  private Stream<String> pods() {
    return store.list(Kinds.STATEFUL_SET).stream()
        .filter(set -> !set.terminating())
        .filter(
            set ->
                store.list(Kinds.CLUSTER).stream()
                    .anyMatch(
                        one -> set.owner().equals(Optional.of(one.uid())) && !one.terminating()))
        .flatMap(
            set -> IntStream.range(0, set.replicas()).mapToObj(i -> set.key().name() + "-" + i));
  }

  /**
   * Returns whether the key names the StatefulSet or ConfigMap of a rack in the spec. False while
   * the cluster is being deleted.
   */
  private static boolean wants(ClusterResource cluster, ObjectKey key) {
    ObjectNames names = cluster.names();
    return !cluster.deleting()
        && cluster.spec().racks().stream()
            .map(Rack::id)
            .flatMap(rack -> Stream.of(names.statefulSet(rack), names.configMap(rack)))
            .anyMatch(ref -> ObjectKey.of(cluster.key().namespace(), ref).equals(key));
  }

  /** Returns how often each object was created and deleted. */
  public SortedMap<String, Integer> counts() {
    return Collections.unmodifiableSortedMap(counts);
  }
}
