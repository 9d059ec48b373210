package io.acko.application.reconcile;

import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.CallTime;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.StepRun;
import io.acko.application.port.runtime.TimeSource;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.status.ClusterStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Sends the requests of one reconcile. It records their times and outcomes for the report, and
 * tells the {@link StaleCacheGuard} about each write, so that the next reconcile waits until the
 * caches show that write.
 */
final class ReconcileRequests {
  private final Function<IoRequest, IoResponse> io;
  private final TimeSource time;
  private final List<CallTime> calls = new ArrayList<>();
  private final List<StepRun> steps = new ArrayList<>();
  private StaleCacheGuard guard;
  private Instant now;

  /** The version of the cluster resource, if this reconcile has changed the resource. */
  private Optional<ResourceVersion> writtenVersion = Optional.empty();

  ReconcileRequests(Function<IoRequest, IoResponse> io, TimeSource time, StaleCacheGuard guard) {
    this.io = io;
    this.time = time;
    this.guard = guard;
    this.now = time.now();
  }

  <R extends IoResponse> R call(IoRequest request, Class<R> responseType) {
    IoResponse response = io.apply(request);
    Instant sent = now;
    now = time.now();
    calls.add(new CallTime(request.callType(), sent, now));
    return responseType.cast(response);
  }

  StepOutcome runStep(ClusterResource owner, WriteStep step) {
    StepOutcome outcome =
        step.effectiveOutcome(call(IoRequest.of(owner, step), IoResponse.Executed.class).outcome());
    steps.add(new StepRun(step, outcome));
    if (outcome instanceof StepOutcome.Done(ResourceVersion version)) {
      guard = guard.afterWrite(step.target(), version);
      if (step instanceof WriteStep.PatchMetadata) {
        writtenVersion = Optional.of(version);
      }
    }
    return outcome;
  }

  /** Writes the status on the condition that the resource is unchanged. */
  StepOutcome writeStatus(ClusterResource resource, ClusterStatus status) {
    IoRequest update =
        new IoRequest.UpdateStatus(resource, writtenVersion.orElse(resource.version()), status);
    StepOutcome outcome = call(update, IoResponse.Executed.class).outcome();
    if (outcome instanceof StepOutcome.Done(ResourceVersion version)) {
      guard = guard.afterWrite(resource.names().self(), version);
      writtenVersion = Optional.of(version);
    }
    if (outcome.succeeded()) {
      guard = guard.withStatusUncertain(false);
    }
    return outcome;
  }

  /**
   * Checks whether the informer caches show the operator's earlier writes. The writes that are
   * visible are no longer tracked.
   *
   * @return an object whose last write is not visible yet, if there is one
   */
  Optional<ObjectRef> unseenWrite(ObservedCluster cached) {
    guard = guard.afterObserving(cached);
    return guard.unseenWrite(cached);
  }

  /** Records that the stored status may differ from the cached one. */
  void markStatusUncertain() {
    guard = guard.withStatusUncertain(true);
  }

  /** Reads the clock after a request that ended with an exception instead of a response. */
  void updateTime() {
    now = time.now();
  }

  /** Returns the time of the last response. */
  Instant now() {
    return now;
  }

  StaleCacheGuard guard() {
    return guard;
  }

  List<CallTime> calls() {
    return List.copyOf(calls);
  }

  List<StepRun> steps() {
    return List.copyOf(steps);
  }
}
