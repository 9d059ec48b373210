package io.acko.domain.state.topology;

import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.OnDemandOperation;
import io.acko.domain.spec.OperationKind;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.OperationState;
import io.acko.domain.status.OperationState.Stage;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Tracks an on-demand operation, which is a restart of some or all pods that the user has requested
 * in the spec.
 *
 * <p>A pod is done when a pod with its name and a new UID is ready. A crash of the operator
 * therefore neither repeats nor skips a restart, and a pod that a rollout has replaced is not
 * restarted again.
 */
public final class OperationProgress {
  /**
   * How long a pod with a problem may take to recover, for example to pull an image or bind a PVC.
   */
  static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(5);

  private static final String NO_WARM_RESTART =
      "Community Edition has no warm restart, so each pod is stopped cleanly and " + "recreated";

  private final OnDemandOperation request;
  private final ObservedCluster observed;
  private final PersistedOperatorState operatorState;
  private final Instant now;

  /** The pods whose restart has not finished, each with its UID from before the restart. */
  private final TreeMap<String, Uid> due = new TreeMap<>();

  private final TreeSet<String> completed;
  private final TreeSet<String> failed = new TreeSet<>();
  private final List<String> messages = new ArrayList<>();

  private OperationProgress(
      OnDemandOperation request,
      OperationState run,
      ObservedCluster observed,
      PersistedOperatorState operatorState,
      Instant now) {
    this.request = request;
    this.observed = observed;
    this.operatorState = operatorState;
    this.now = now;
    this.completed = new TreeSet<>(run.completed());
    if (run.kind() == OperationKind.WARM_RESTART) {
      messages.add(NO_WARM_RESTART);
    }
  }

  /**
   * Returns the state with the operation updated, or removed if the spec requests no operation. A
   * finished operation does not change, except that a forced retry continues a failed one with the
   * pods that it has not completed.
   */
  public static PersistedOperatorState update(
      PersistedOperatorState operatorState, ObservedCluster observed, Instant now) {
    return operatorState.withOperation(
        observed
            .spec()
            .operation()
            .map(
                request -> {
                  OperationState run =
                      operatorState
                          .operation()
                          .filter(one -> one.id().equals(request.id()))
                          .orElseGet(() -> OperationState.started(request.id(), request.kind()));
                  boolean isRetried =
                      run.stage() == Stage.ERROR && observed.resource().retryToken().isPresent();
                  return run.isInProgress() || isRetried
                      ? new OperationProgress(request, run, observed, operatorState, now).after(run)
                      : run;
                }));
  }

  /** Returns the state of the operation, updated with the observed pods. */
  private OperationState after(OperationState run) {
    request.pods().stream().filter(name -> !isDesired(name)).forEach(this::reject);
    // A retry does not restart a failed pod that has recovered since.
    run.failed().stream()
        .filter(name -> isDesired(name) && run.stage() == Stage.ERROR)
        .filter(name -> observed.pod(name).filter(ObservedPod::isServerReady).isPresent())
        .forEach(completed::add);
    run.pendingPods().entrySet().stream()
        .filter(pod -> request.isFor(pod.getKey()) && isDesired(pod.getKey()))
        .forEach(pod -> due.put(pod.getKey(), pod.getValue()));
    candidates(run).stream()
        .filter(name -> isDesired(name) && !due.containsKey(name) && !completed.contains(name))
        .forEach(this::enqueue);
    new TreeMap<>(due).forEach(this::complete);
    stopAt(due.entrySet().stream().flatMap(pod -> brokenIn(pod).stream()).toList());
    return new OperationState(
        run.id(), run.kind(), stage(), due, completed, failed, String.join("; ", messages));
  }

  private Stage stage() {
    if (!due.isEmpty()) {
      return Stage.IN_PROGRESS;
    }
    return failed.isEmpty() ? Stage.COMPLETED : Stage.ERROR;
  }

  /**
   * Returns the pods that may be added to the operation. A request that names no pods is for all
   * pods. Those are listed only while no pending pods are recorded, so pods that are added to the
   * cluster later are not restarted. No pending pods are recorded for a new operation, or for an
   * operation that the Go operator left unfinished.
   */
  private List<String> candidates(OperationState run) {
    if (!request.pods().isEmpty()) {
      return request.pods();
    }
    return run.pendingPods().isEmpty() ? RackTopology.of(observed).pods() : List.of();
  }

  /**
   * Queues the pod for a restart. A missing pod will be created after the request, so it needs no
   * restart.
   */
  private void enqueue(String name) {
    observed.pod(name).ifPresentOrElse(pod -> due.put(name, pod.uid()), () -> completed.add(name));
  }

  private void complete(String name, Uid uid) {
    if (other(name, uid).filter(ObservedPod::isServerReady).isPresent()) {
      due.remove(name);
      completed.add(name);
    }
  }

  /** Returns the replacement of a pod: the pod with the same name and another UID. */
  private Optional<ObservedPod> other(String name, Uid uid) {
    return observed.pod(name).filter(pod -> !pod.uid().equals(uid));
  }

  private Optional<ObservedPod> brokenIn(Map.Entry<String, Uid> pod) {
    return other(pod.getKey(), pod.getValue()).filter(this::hasFailed);
  }

  private boolean hasFailed(ObservedPod pod) {
    return pod.isFailing()
        && recreatedAt(pod).filter(since -> !now.isBefore(since.plus(STARTUP_TIMEOUT))).isPresent();
  }

  private Optional<Instant> recreatedAt(ObservedPod pod) {
    return operatorState
        .journal()
        .current()
        .filter(one -> one.pods().containsKey(pod.name()))
        .map(one -> one.startTime())
        .or(pod.readiness()::notReadySince);
  }

  /**
   * Stops the operation if a restarted pod has failed to start, because the next pod would probably
   * fail in the same way.
   */
  private void stopAt(List<ObservedPod> broken) {
    for (ObservedPod pod : broken) {
      due.remove(pod.name());
      failed.add(pod.name());
      messages.add(pod.name() + " failed to start: " + pod.problem().orElseThrow());
    }
    if (!broken.isEmpty() && !due.isEmpty()) {
      messages.add("not restarted: " + String.join(", ", due.keySet()));
      due.clear();
    }
  }

  private void reject(String name) {
    if (failed.add(name)) {
      messages.add(name + " is not a pod of this cluster");
    }
  }

  private boolean isDesired(String name) {
    ClusterSpec spec = observed.spec();
    return IntStream.range(0, spec.racks().size())
        .anyMatch(i -> isOf(spec.racks().get(i).id(), spec.rackSizes().get(i), name));
  }

  private boolean isOf(int rack, int size, String name) {
    ObjectNames names = observed.names();
    String prefix = names.statefulSet(rack).name() + "-";
    return name.startsWith(prefix)
        && JsonValue.of(name.substring(prefix.length()))
            .asInteger()
            .filter(ordinal -> ordinal < size && names.pod(rack, ordinal).equals(name))
            .isPresent();
  }
}
