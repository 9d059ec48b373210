package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.ReconcileInputHash;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Stores the state that each running reconcile observed. Register it before the oracles that use
 * it.
 */
public final class ReconcileObservations implements OperatorListener {
  private final Map<ClusterKey, ObservedCluster> shown = new TreeMap<>();
  private final List<String> formerBuilds = new ArrayList<>();

  /**
   * The observed pods, updated with the responses of their servers. A response can show that a
   * server is ready before its readiness probe passes.
   */
  private final Map<ClusterKey, List<ObservedPod>> polledPods = new TreeMap<>();

  /**
   * Each pod whose failure opened the breaker, as it was at that time. The key is the breaker's
   * {@link ReconcileInputHash} and the pod name. A repair can later replace the pod with one that
   * runs an earlier spec. If that replacement becomes ready, this does not prove that the failed
   * spec works.
   */
  private final Map<String, ObservedPod> failedPods = new TreeMap<>();

  /**
   * The breakers whose status write failed. The key is the breaker that is still stored, and the
   * value is the breaker that the operator tried to write.
   */
  private final SortedMap<CircuitBreaker, CircuitBreaker> unsaved =
      new TreeMap<>(Comparator.comparing(CircuitBreaker::toString));

  /**
   * New entries for {@link #unsaved}. They are moved there when the next reconcile observes the
   * cluster.
   */
  private final Map<CircuitBreaker, CircuitBreaker> unsavedInThisReconcile = new TreeMap<>(unsaved);

  /** The operator version after the last upgrade, which the status may not show yet. */
  private String currentBuild = "";

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (response instanceof IoResponse.Observed(var observed)) {
      unsaved.putAll(unsavedInThisReconcile);
      unsavedInThisReconcile.clear();
      if (observed instanceof ReadResult.Found(var cluster)) {
        shown.put(key, cluster);
        polledPods.put(key, cluster.pods());
      } else {
        shown.remove(key);
      }
    }
    if (response instanceof IoResponse.NodesRead(var nodes)) {
      view(key).ifPresent(cluster -> polledPods.put(key, cluster.withNodes(nodes).pods()));
    }
    if (call instanceof IoRequest.UpdateStatus update
        && response instanceof IoResponse.Executed(var outcome)
        && !outcome.succeeded()) {

      of(key)
          .map(resource -> resource.status().breaker())
          .filter(stored -> !stored.equals(update.status().breaker()))
          .ifPresent(stored -> unsavedInThisReconcile.put(stored, update.status().breaker()));
    }
  }

  Optional<ObservedCluster> view(ClusterKey key) {
    return Optional.ofNullable(shown.get(key));
  }

  Optional<ClusterResource> of(ClusterKey key) {
    return view(key).map(ObservedCluster::resource);
  }

  @Override
  public void onCrash() {
    shown.clear();
    unsaved.clear();
    unsavedInThisReconcile.clear();
  }

  /**
   * Returns whether the breaker is open and nothing permits an attempt (see {@link #hasExit} and
   * {@link #isOfAFormerBuild}). If a status write failed, this must be true of both the stored
   * breaker and the breaker that the operator tried to write.
   */
  boolean isBlocked(ClusterResource resource, Instant now) {
    CircuitBreaker stored = resource.status().breaker();
    ClusterStatus latest =
        resource.status().toBuilder().breaker(unsaved.getOrDefault(stored, stored)).build();
    return blocks(resource, now) && blocks(resource.withStatus(latest), now);
  }

  private boolean blocks(ClusterResource resource, Instant now) {
    return isOpen(resource) && !hasExit(resource, now) && !isOfAFormerBuild(resource);
  }

  static boolean isOpen(ClusterResource resource) {
    return resource.status().breaker().state() instanceof BreakerOpenState
        && !resource.deleting()
        && !resource.spec().paused();
  }

  /**
   * Returns whether the operator may make an attempt despite the breaker. One of these is enough:
   *
   * <ul>
   *   <li>The spec has changed.
   *   <li>A force-reconcile is pending.
   *   <li>A server is ready with the revision that opened the breaker.
   *   <li>The trial of the open breaker is due, or is further away than the longest valid wait.
   * </ul>
   */
  boolean hasExit(ClusterResource resource, Instant now) {
    return resource.generation() != resource.status().observedGeneration()
        || resource.retryToken().isPresent()
        || hasRecovered(resource)
        || (resource.status().breaker().state() instanceof BreakerOpenState open
            && (!now.isBefore(open.nextTrial())
                || now.plus(longestWait(resource, open)).isBefore(open.nextTrial())));
  }

  /**
   * Whether any server runs the revision that opened the breaker, which proves the revision valid.
   */
  private boolean hasRecovered(ClusterResource resource) {
    List<ObservedPod> pods = polledPods.getOrDefault(resource.key(), List.of());
    return resource
        .status()
        .problem(Category.BREAKER_OPEN)
        .flatMap(problem -> view(resource.key()).flatMap(one -> one.pod(problem.subject())))
        .map(
            pod ->
                failedPods.computeIfAbsent(
                    resource.status().breaker().input() + "/" + pod.name(), _ -> pod))
        .filter(
            failed ->
                pods.stream().anyMatch(pod -> pod.isServerReady() && hasSameRevision(pod, failed)))
        .isPresent();
  }

  private static boolean hasSameRevision(ObservedPod one, ObservedPod other) {
    return one.revision().configHash().equals(other.revision().configHash())
        && one.revision().podSpecHash().equals(other.revision().podSpecHash());
  }

  /**
   * Returns the longest valid time until the next trial. It is only one minute if an operator
   * upgrade has scheduled a reset of the breaker.
   */
  private Duration longestWait(ClusterResource resource, BreakerOpenState open) {
    return Stream.of(resource.status().operatorVersion(), currentBuild)
            .map(build -> input(resource, build).scheduled())
            .anyMatch(resource.status().breaker().input()::equals)
        ? Duration.ofMinutes(1)
        : BreakerLimits.longestWait(open, resource.spec().document());
  }

  private static ReconcileInputHash input(ClusterResource resource, String build) {
    return ReconcileInputHash.of(resource.uid().text(), resource.generation(), "", build);
  }

  @Override
  public void upgradedFrom(String version) {
    formerBuilds.add(version);
    currentBuild = version + "+";
  }

  /**
   * Returns whether an earlier operator version stored the breaker for the current spec. The new
   * version must then schedule a reset of the breaker.
   */
  boolean isOfAFormerBuild(ClusterResource resource) {
    return formerBuilds.stream()
        .map(build -> input(resource, build))
        .flatMap(input -> Stream.of(input, input.scheduled()))
        .anyMatch(resource.status().breaker().input()::equals);
  }
}
