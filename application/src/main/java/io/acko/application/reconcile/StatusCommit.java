package io.acko.application.reconcile;

import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.Requeue;
import io.acko.domain.plan.Retry;
import io.acko.domain.plan.RetrySchedule;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Stores the result of one reconcile in the cluster resource, and remembers what could not be
 * stored.
 *
 * <p>Normally the status is written, and then the annotation that forced a retry is removed. If one
 * of these writes fails, the next reconcile reads a resource that shows no sign of this attempt,
 * and would repeat the attempt at once. To prevent that, three things are passed on in memory:
 *
 * <ul>
 *   <li>the backoff of the status write,
 *   <li>the result of a trial of the circuit breaker, and
 *   <li>the force annotations (called tokens here) that have already caused a retry.
 * </ul>
 */
final class StatusCommit {
  private final ClusterKey key;
  private final ReconcileRequests requests;
  private final List<ForceRetryAnnotation> usedTokens;
  private Optional<UnsavedTrial> unsavedTrial;
  private Retry backoff;

  /** The resource as it was when the backoff began. An edit by the user ends the backoff. */
  private Optional<ClusterResource> backingOff;

  /** The status in the cache, without the result of an unsaved trial. */
  private ClusterStatus storedStatus = ClusterStatus.NONE;

  StatusCommit(ClusterKey key, ReconcileRequests requests, ReconcileMemory memory) {
    this.key = key;
    this.requests = requests;
    this.usedTokens = new ArrayList<>(memory.usedTokens());
    this.unsavedTrial = memory.unsavedTrial();
    this.backoff = memory.retries().status();
    this.backingOff = memory.resource();
  }

  /**
   * Returns the cached cluster with the results that earlier reconciles could not store. Remembered
   * results that no longer apply are dropped.
   */
  ObservedCluster withMemory(ObservedCluster cached) {
    usedTokens.removeIf(
        token -> !token.value().equals(cached.resource().annotations().get(token.annotation())));
    ClusterResource stored = withoutUsedTokens(cached.resource());
    storedStatus = stored.status();
    unsavedTrial = unsavedTrial.filter(trial -> trial.stored().equals(storedStatus.breaker()));
    // Keep waiting only if the delay has not passed and the resource is known to be unedited.
    if (!backoff.isWaiting(requests.now())
        || backingOff.filter(before -> !wasEdited(before, stored)).isEmpty()) {
      backoff = backoff.withoutDelay();
    }
    return cached.withResource(unsavedTrial.map(trial -> trial.applyTo(stored)).orElse(stored));
  }

  /**
   * Returns whether the user has edited the resource. Resource versions are not compared, because
   * the operator's own write may have changed the version even though the write was throttled.
   */
  private static boolean wasEdited(ClusterResource before, ClusterResource current) {
    return !current.uid().equals(before.uid())
        || current.generation() != before.generation()
        || !current.annotations().equals(before.annotations())
        || current.deleting() != before.deleting();
  }

  /**
   * Tests whether the cached status is up to date, by writing it back unchanged. The API server
   * accepts the write only if the cached resource version is the current one.
   */
  StepOutcome confirm(ClusterResource resource) {
    return write(resource, storedStatus);
  }

  /** Writes the status of a result. Returns no outcome if there is no change to write. */
  Optional<StepOutcome> commit(ClusterResource resource, ReconcileResult result) {
    Optional<ClusterStatus> changed =
        result.status().filter(status -> !status.equals(storedStatus));
    if (changed.isEmpty()) {
      return Optional.empty();
    }
    StepOutcome outcome = write(resource, changed.get());
    if (!outcome.succeeded()) {
      rememberTrial(resource, changed.get(), result.usedTokens());
    }
    return Optional.of(outcome);
  }

  private StepOutcome write(ClusterResource resource, ClusterStatus status) {
    StepOutcome outcome = requests.writeStatus(resource, status);
    if (outcome.succeeded()) {
      backoff = Retry.NONE;
      backingOff = Optional.empty();
    }
    return outcome;
  }

  private void rememberTrial(
      ClusterResource resource, ClusterStatus unsaved, List<ForceRetryAnnotation> tokens) {
    Optional<UnsavedTrial> trial =
        UnsavedTrial.of(resource.generation(), storedStatus.breaker(), unsaved.breaker());
    if (trial.isPresent()) {
      unsavedTrial = trial;
      usedTokens.addAll(tokens);
    }
  }

  /**
   * Removes these force annotations from the resource, and also those that earlier reconciles could
   * not remove. If a removal fails, the result has the time of the next attempt.
   */
  Requeue removeTokens(ClusterResource resource, List<ForceRetryAnnotation> tokens) {
    usedTokens.addAll(tokens);
    List.copyOf(usedTokens).forEach(token -> removeToken(resource, token));
    return usedTokens.isEmpty()
        ? Requeue.ON_CHANGE
        : Requeue.at(requests.now().plus(ReconcileTimeouts.ANNOTATION_RETRY));
  }

  /**
   * Removes a token from the resource. If the removal fails, the token stays marked as used.
   * Otherwise the token would force a retry in every reconcile.
   */
  private void removeToken(ClusterResource resource, ForceRetryAnnotation token) {
    MetadataPatch removal = new MetadataPatch.RemoveAnnotation(token.annotation(), token.value());
    StepOutcome outcome = requests.runStep(resource, WriteStep.PatchMetadata.of(resource, removal));
    if (!(outcome instanceof StepOutcome.Failed)) {
      usedTokens.remove(token);
    } else if (outcome.retryAfter().isPresent()) {
      backingOff = Optional.of(withoutUsedTokens(resource));
      backOff(outcome, RetrySchedule.STATUS);
    }
  }

  /**
   * Starts or extends the backoff after a status write that failed or had a conflict.
   *
   * @param maxDelay the upper limit of the delay. It is the circuit breaker's longest backoff,
   *     which is also the time between its trials after transient failures. No trial runs while the
   *     status write backs off, so a longer delay would postpone the trials
   */
  void notWritten(ClusterResource resource, StepOutcome outcome, Duration maxDelay) {
    // After a conflict, the delay grows only if the previous attempt used the same resource
    // version. If the cache shows another version now, the backoff starts from the beginning.
    if (!(outcome instanceof StepOutcome.Failed)
        && backingOff.filter(before -> before.version().equals(resource.version())).isEmpty()) {
      backoff = Retry.NONE;
    }
    backingOff = Optional.of(withoutUsedTokens(resource));
    backOff(outcome, RetrySchedule.STATUS);
    backoff = backoff.withDelayOfAtMost(maxDelay);
  }

  void backOff(StepOutcome outcome, RetrySchedule onFailure) {
    // The API server may have applied the write, even after a conflict. If a response is lost and
    // the client sends the write again, the second request conflicts with the first.
    requests.markStatusUncertain();
    backoff = backoff.next(outcome, onFailure, key.toString(), requests.now());
  }

  private ClusterResource withoutUsedTokens(ClusterResource resource) {
    ClusterResource result = resource;
    for (ForceRetryAnnotation token : usedTokens) {
      result = result.withoutAnnotation(token.annotation());
    }
    return result;
  }

  Retry nextAttempt() {
    return backoff;
  }

  Optional<ClusterResource> backingOff() {
    return backingOff;
  }

  List<ForceRetryAnnotation> usedTokens() {
    return List.copyOf(usedTokens);
  }

  Optional<UnsavedTrial> unsavedTrial() {
    return unsavedTrial;
  }
}
