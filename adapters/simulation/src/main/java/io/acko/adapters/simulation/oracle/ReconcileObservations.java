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
   * The pods with the responses of their servers, which can be ready before their probes say so.
   */
  private final Map<ClusterKey, List<ObservedPod>> polledPods = new TreeMap<>();

  /**
   * The pods as they were when they opened the breaker, by the breaker's input and the pod name. A
   * repair can later replace such a pod with a pod that runs an earlier spec. That replacement does
   * not prove that the input is valid.
   */
  private final Map<String, ObservedPod> failedPods = new TreeMap<>();

  /** For a stored breaker, the result of its last trial if the status write did not succeed. */
  private final SortedMap<CircuitBreaker, CircuitBreaker> unsaved =
      new TreeMap<>(Comparator.comparing(CircuitBreaker::toString));

  /** A result that is not saved applies from the next reconcile on. */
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
   * Whether the breaker is open and no exit condition applies. This must be true of both the stored
   * state and any newer state whose status write failed.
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

  /** Whether the input changed, a force-reconcile is pending or the trial is due. */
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

  /** A reset that an upgrade has scheduled is at most a minute away. */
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

  /** Whether an operator upgrade has changed the input, so that a reset must be scheduled. */
  boolean isOfAFormerBuild(ClusterResource resource) {
    return formerBuilds.stream()
        .map(build -> input(resource, build))
        .flatMap(input -> Stream.of(input, input.scheduled()))
        .anyMatch(resource.status().breaker().input()::equals);
  }
}
