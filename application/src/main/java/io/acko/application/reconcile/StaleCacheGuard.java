package io.acko.application.reconcile;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.state.scaleup.ScaleUpCalculator;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps a reconcile from acting on outdated input, which could take down two pods at once or delete
 * the last replica (ADR 0036). There are four checks, in the order in which they run:
 *
 * <ol>
 *   <li>{@link #unseenWrite}: the caches must show the operator's own writes (KEP-5647).
 *   <li>{@link #isTooSlow}: a pod is removed only on fresh answers from the Aerospike nodes.
 *   <li>{@link #requiresLiveRead}: before an irreversible step, the cached resource versions must
 *       equal those of an uncached read. The same applies before a refill is cancelled or
 *       abandoned, or a data loss is reported.
 *   <li>{@link #requiresStatusConfirmation}: if the cached status may be outdated, one more test
 *       follows that uncached read. The operator writes the cached status back with a precondition,
 *       and this write must succeed.
 * </ol>
 *
 * <p>A refill is a restart in which the pod empties its storage and gets its records from the other
 * replicas.
 *
 * @param written the versions of the operator's writes that the caches have not shown yet
 * @param newest the newest version of the cluster resource that any observation has shown
 * @param statusUncertain whether the API server may have applied the last status write, although
 *     the operator received no confirmation
 */
public record StaleCacheGuard(
    SortedMap<ObjectRef, ResourceVersion> written,
    ResourceVersion newest,
    boolean statusUncertain) {
  static final StaleCacheGuard NONE =
      new StaleCacheGuard(
          Collections.emptySortedMap(), ResourceVersion.ZERO, /* statusUncertain= */ false);

  /**
   * If reading the Aerospike nodes takes longer than this limit, the operator removes no pod.
   *
   * <p>After a node has left, the other nodes still report the old cluster for up to 2.9 s
   * (Aerospike 8.1.2). Before it removes a pod, the operator therefore compares two answers, which
   * by default arrive at least 5 s apart. But an answer can be as old as the read took. The read
   * may thus take only the difference, 2.1 s.
   */
  private static final Duration MAX_READ_TIME = ReconcileTimeouts.NODE_REQUEST.plusMillis(100);

  /**
   * If reading the Aerospike nodes takes longer than this limit, the operator abandons no refill.
   * The operator detects a restart from the uptime that a node reports. In a delayed answer the
   * uptime is too low, so a node that kept running could look restarted.
   */
  private static final Duration MAX_UPTIME_AGE = Duration.ofSeconds(4);

  public StaleCacheGuard {
    written = ImmutableSortedMap.copyOf(written);
  }

  StaleCacheGuard afterWrite(ObjectRef ref, ResourceVersion version) {
    if (ref.kind().isUnwatched()) {
      return this; // This kind is read without a cache.
    }
    SortedMap<ObjectRef, ResourceVersion> all = new TreeMap<>(written);
    all.put(ref, version);
    return new StaleCacheGuard(all, newest, statusUncertain);
  }

  /** Forgets the writes that the observation shows. */
  StaleCacheGuard afterObserving(ObservedCluster cluster) {
    SortedMap<ObjectRef, ResourceVersion> unseen = new TreeMap<>(written);
    unseen.entrySet().removeIf(write -> shows(cluster, write));
    return new StaleCacheGuard(
        unseen, hasRegressed(cluster) ? newest : cluster.resource().version(), statusUncertain);
  }

  StaleCacheGuard withStatusUncertain(boolean uncertain) {
    return new StaleCacheGuard(written, newest, uncertain);
  }

  /** Returns an object whose last write the observation does not show yet. */
  Optional<ObjectRef> unseenWrite(ObservedCluster cluster) {
    return written.entrySet().stream()
        .filter(write -> !shows(cluster, write))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns whether reading the nodes took too long for the decision to rely on the answers. */
  static boolean isTooSlow(Duration readTime, ReconcileDecision decision) {
    return (readTime.compareTo(MAX_READ_TIME) > 0
            && decision.plan().steps().stream().anyMatch(WriteStep::removesPod))
        || (readTime.compareTo(MAX_UPTIME_AGE) > 0 && decision.abandonsRefill());
  }

  /** Returns whether an uncached read must confirm the cached objects before these steps run. */
  boolean requiresLiveRead(ObservedCluster cluster, List<WriteStep> steps) {
    return steps.stream()
        .anyMatch(
            step ->
                hasRegressed(cluster)
                    || step.requiresFreshRead()
                    || adopts(cluster, step)
                    || (step instanceof WriteStep.Apply apply
                        && ScaleUpCalculator.scalesUpExistingCluster(
                            cluster, apply.target(), apply.manifest().body())));
  }

  /**
   * Returns whether the step adopts an object that has no owner. After a deletion with {@code
   * --cascade=orphan}, the cache may show the orphaned object before it shows the cluster's
   * deletion. Adopting the object would make the garbage collector delete it.
   */
  private static boolean adopts(ObservedCluster cluster, WriteStep step) {
    return step instanceof WriteStep.Apply
        && cluster
            .object(step.target())
            .filter(object -> object.owner().isEmpty() && cluster.resource().manages(object))
            .isPresent();
  }

  /**
   * Returns whether the cached status may be outdated and must be confirmed. An outdated status
   * could hide a pending disruption or a lost node.
   */
  boolean requiresStatusConfirmation(ObservedCluster cluster) {
    return statusUncertain || hasRegressed(cluster);
  }

  /**
   * Returns whether the cache shows an older version of the cluster than it did before. That
   * happens when the cache is reloaded from a lagging API server. The operator cannot simply wait
   * for the cache to catch up, because after a restore of etcd the versions stay lower permanently.
   */
  private boolean hasRegressed(ObservedCluster cluster) {
    return !cluster.resource().version().isAtLeast(newest);
  }

  /**
   * Returns whether the cache has caught up with a write. Either the cached object, or the cache of
   * its kind as a whole, must have reached the written resource version.
   */
  private static boolean shows(
      ObservedCluster cluster, Map.Entry<ObjectRef, ResourceVersion> write) {
    ObjectRef ref = write.getKey();
    Optional<ResourceVersion> cached =
        ref.kind() == ObjectKind.AEROSPIKE_CLUSTER
            ? Optional.of(cluster.resource().version())
            : cluster.object(ref).map(ObservedObject::version);
    return cluster
            .kubernetes()
            .seenUpTo()
            .getOrDefault(ref.kind(), ResourceVersion.ZERO)
            .isAtLeast(write.getValue())
        || cached.filter(version -> version.isAtLeast(write.getValue())).isPresent();
  }
}
