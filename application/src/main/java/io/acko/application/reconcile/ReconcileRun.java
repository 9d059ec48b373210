package io.acko.application.reconcile;

import io.acko.application.port.LatestVersions.Stored;
import io.acko.application.port.LatestVersions.Unread;
import io.acko.application.port.PassJournal.PassReport;
import io.acko.application.port.PassJournal.PassReport.CallTime;
import io.acko.application.port.PassJournal.PassReport.StepRun;
import io.acko.application.reconcile.RetryBackoff.Cause;
import io.acko.domain.breaker.RetryToken;
import io.acko.domain.cluster.ClusterKey;
import io.acko.domain.cluster.ObjectRef;
import io.acko.domain.cluster.ResourceVersion;
import io.acko.domain.decision.Amendment;
import io.acko.domain.decision.Decision;
import io.acko.domain.decision.Notice;
import io.acko.domain.decision.Precondition;
import io.acko.domain.decision.Requeue;
import io.acko.domain.decision.Settlement;
import io.acko.domain.decision.Step;
import io.acko.domain.decision.StepOutcome;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.NodeAddress;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.Versions;
import io.acko.domain.reconciliation.Reconciliation;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One reconcile of one cluster, in five phases:
 *
 * <ol>
 *   <li>{@link #observe} reads the informer caches and queries the Aerospike nodes.
 *   <li>{@link #plan} evaluates the policies.
 *   <li>{@link #verify} checks the plan with a dry run and against uncached reads.
 *   <li>{@link #execute} runs the steps.
 *   <li>{@link #report} records the events and writes the status.
 * </ol>
 *
 * <p>This class does no I/O. The caller performs the request from {@link #next} and passes the
 * response to {@link #feed}, until the request is {@link Call.Finish}. The simulator can therefore
 * inject a fault between any two requests. Each method below ends by calling another one, by
 * sending a request together with the code that handles its response, or by finishing.
 */
public final class ReconcileRun {
  private final ClusterKey key;
  private final Reconciliation reconciliation;
  private final Instant started;
  private Instant now;

  private Call request;
  private Consumer<Answer> onResponse;

  // Passed on to the next reconcile.
  private StaleCacheGuard guard;
  private RetryBackoff backoff;
  private final List<RetryToken> usedTokens;

  /** The version of the cluster resource, if this run has changed it. */
  private Optional<ResourceVersion> writtenVersion = Optional.empty();

  // Collected for the report.
  private final List<CallTime> calls = new ArrayList<>();
  private final List<StepRun> steps = new ArrayList<>();
  private Optional<Decision> planned = Optional.empty();
  private Optional<Settlement> completed = Optional.empty();
  private Optional<StepOutcome> statusOutcome = Optional.empty();

  /** Starts a reconcile with the state that the previous one left. */
  public ReconcileRun(
      ClusterKey key, Reconciliation reconciliation, ReconcileMemory memory, Instant started) {
    this.key = key;
    this.reconciliation = reconciliation;
    this.started = started;
    this.now = started;
    this.guard = memory.guard();
    this.backoff = memory.backoff();
    this.usedTokens = new ArrayList<>(memory.usedTokens());
    this.request = new Call.Observe();
    this.onResponse = response -> observe((Answer.Sighted) response);
  }

  /** Returns the pending request. It stays the same until {@link #feed} is called. */
  public Call next() {
    return request;
  }

  /** Handles the response to the pending request, received at {@code at}. */
  public void feed(Answer response, Instant at) {
    calls.add(new CallTime(request.question(), now, at));
    now = at;
    onResponse.accept(response);
  }

  /** Returns the state for the next reconcile. */
  public ReconcileMemory memory() {
    return new ReconcileMemory(guard, backoff, usedTokens);
  }

  /** Ends the reconcile after an exception in the operator, and schedules a retry. */
  public PassEnd abort(String error, Instant at) {
    now = at;
    backOff(Cause.BUG, "mistake in the operator: " + error);
    return new PassEnd((Call.Finish) request, memory());
  }

  // Phase 1: observe.

  private void observe(Answer.Sighted response) {
    switch (response.sighting()) {
      case ReadResult.NotFound<ObservedCluster> _ ->
          finish(Requeue.ON_CHANGE, "the resource is gone, or another operator's");
      case ReadResult.Unknown(String why) -> finish(after(ReconcileTimeouts.CACHE_LAG), why);
      case ReadResult.Found(ObservedCluster cluster) -> checkPreconditions(cluster);
    }
  }

  private void checkPreconditions(ObservedCluster cached) {
    usedTokens.removeIf(
        token -> !token.value().equals(cached.resource().annotations().get(token.annotation())));
    ObservedCluster cluster = cached.withResource(withoutUsedTokens(cached.resource()));
    guard = guard.afterObserving(cluster);
    backoff = backoff.withoutExpiredRetryAfter(cluster.resource(), now);

    Optional<ObjectRef> unseen = guard.unseenWrite(cluster);
    if (unseen.isPresent()) {
      finish(
          after(ReconcileTimeouts.CACHE_LAG),
          "the view is older than our write of " + unseen.get());
    } else if (backoff.retryAfter().isPresent()) {
      finish(
          Requeue.at(backoff.retryAfter().get().until()), "the API server asked to be left alone");
    } else {
      readNodes(cluster);
    }
  }

  private void readNodes(ObservedCluster cluster) {
    List<NodeAddress> nodes = reconciliation.inquiry(cluster, now);
    if (nodes.isEmpty()) {
      // The caches were read at some point since the start.
      plan(cluster, started, now);
      return;
    }
    Instant requested = now;
    send(
        new Call.Probe(nodes, ReconcileTimeouts.NODE_REQUEST),
        Answer.Probed.class,
        response -> readRuntimeConfig(cluster.withNodes(response.nodes()), requested, now));
  }

  private void readRuntimeConfig(ObservedCluster cluster, Instant requested, Instant answered) {
    reconciliation
        .settingsInquiry(cluster)
        .ifPresentOrElse(
            inquiry ->
                send(
                    new Call.Consult(inquiry, ReconcileTimeouts.NODE_REQUEST),
                    Answer.Consulted.class,
                    response ->
                        plan(cluster.withSettings(response.settings()), requested, answered)),
            () -> plan(cluster, requested, answered));
  }

  // Phase 2: plan.

  /** The nodes' state was read between {@code requested} and {@code answered}. */
  private void plan(ObservedCluster cluster, Instant requested, Instant answered) {
    Decision decision = reconciliation.decide(cluster, answered);
    planned = Optional.of(decision);
    if (StaleCacheGuard.isTooSlow(Duration.between(requested, answered), decision.plan().steps())) {
      finish(after(ReconcileTimeouts.OUTDATED_PLAN), "the answers of the servers came too late");
    } else {
      verify(decision);
    }
  }

  // Phase 3: verify.

  private void verify(Decision decision) {
    List<Step.Apply> objects = DryRun.of(decision.plan().steps());
    if (objects.isEmpty()) {
      verifyVersions(decision);
      return;
    }
    send(
        new Call.Rehearse(resource(decision), objects),
        Answer.Rehearsed.class,
        response ->
            DryRun.permanent(response.refusals())
                .ifPresentOrElse(
                    failure -> reportFailure(decision, failure), () -> verifyVersions(decision)));
  }

  private void verifyVersions(Decision decision) {
    if (!guard.requiresLiveRead(decision.observed(), decision.plan().steps())) {
      execute(decision);
      return;
    }
    Versions cached = Versions.of(decision.observed());
    send(
        new Call.Recheck(cached),
        Answer.Rechecked.class,
        response -> {
          switch (response.latest()) {
            case Unread(Failure failure) -> reportFailure(decision, failure);
            case Stored(Versions live) ->
                cached
                    .firstDifference(live)
                    .ifPresentOrElse(
                        ref ->
                            finish(
                                after(ReconcileTimeouts.OUTDATED_PLAN),
                                "the view of " + ref + " is old"),
                        () -> verifyStatus(decision));
          }
        });
  }

  private void verifyStatus(Decision decision) {
    if (guard.requiresStatusConfirmation(decision.observed())) {
      writeStatus(resource(decision), resource(decision).status(), () -> execute(decision));
    } else {
      execute(decision);
    }
  }

  // Phase 4: execute.

  private void execute(Decision decision) {
    decision
        .plan()
        .next(outcomes())
        .ifPresentOrElse(
            step -> runStep(resource(decision), step, _ -> execute(decision)),
            () -> report(decision, outcomes()));
  }

  private void runStep(ClusterResource owner, Step step, Consumer<StepOutcome> then) {
    send(
        Call.of(owner, step),
        Answer.Ran.class,
        response -> {
          StepOutcome outcome = step.effectiveOutcome(response.outcome());
          steps.add(new StepRun(step, outcome));
          if (outcome instanceof StepOutcome.Done(ResourceVersion version)) {
            guard = guard.afterWrite(step.target(), version);
            if (step instanceof Step.Amend) {
              writtenVersion = Optional.of(version);
            }
          }
          then.accept(outcome);
        });
  }

  // Phase 5: report.

  private void report(Decision decision, List<StepOutcome> outcomes) {
    Settlement result = reconciliation.settle(decision, outcomes, now);
    completed = Optional.of(result);
    recordEvents(resource(decision), result, result.notices().iterator());
  }

  private void reportFailure(Decision decision, Failure failure) {
    report(decision, List.of(new StepOutcome.Failed(failure)));
  }

  private void recordEvents(ClusterResource resource, Settlement result, Iterator<Notice> events) {
    if (events.hasNext()) {
      send(
          new Call.Tell(resource, events.next()),
          Answer.Told.class,
          _ -> recordEvents(resource, result, events));
    } else {
      updateStatus(resource, result);
    }
  }

  private void updateStatus(ClusterResource resource, Settlement result) {
    result
        .status()
        .filter(status -> !status.equals(resource.status()))
        .ifPresentOrElse(
            status -> writeStatus(resource, status, () -> cleanUp(resource, result)),
            () -> cleanUp(resource, result));
  }

  private void cleanUp(ClusterResource resource, Settlement result) {
    if (resource.deleting()) {
      // The circuit breaker is not used during deletion, so it does not store a Retry-After.
      backoff = backoff.withRetryAfter(outcomes(), resource, now);
    }
    List<Step.OnObject> removals = new ArrayList<>(result.epilogue());
    usedTokens.forEach(
        token ->
            removals.add(
                new Step.Amend(
                    resource.names().self(),
                    new Amendment.RemoveAnnotation(token.annotation(), token.value()),
                    new Precondition(resource.uid(), resource.version()))));
    removeTokens(resource, removals.iterator(), result.requeue(), summary(""));
  }

  /** Remembers a token that cannot be removed, or it would force a trial in every reconcile. */
  private void removeTokens(
      ClusterResource resource,
      Iterator<Step.OnObject> removals,
      Requeue requeue,
      PassReport summary) {
    if (!removals.hasNext()) {
      request = new Call.Finish(requeue, summary);
      return;
    }
    Step step = removals.next();
    runStep(
        resource,
        step,
        outcome -> {
          boolean failed = outcome instanceof StepOutcome.Failed;
          if (step
              instanceof
              Step.Amend(var _, Amendment.RemoveAnnotation(var name, var value), var _)) {
            RetryToken token = new RetryToken(name, value);
            usedTokens.remove(token);
            if (failed) {
              usedTokens.add(token);
            }
          }
          backoff = backoff.withRetryAfter(List.of(outcome), withoutUsedTokens(resource), now);
          removeTokens(
              resource,
              removals,
              failed ? requeue.or(after(ReconcileTimeouts.ANNOTATION_RETRY)) : requeue,
              summary);
        });
  }

  // Used by several phases.

  /** Writes the status conditionally. Ends the reconcile if the write does not succeed. */
  private void writeStatus(ClusterResource resource, ClusterStatus status, Runnable onSuccess) {
    send(
        new Call.Publish(resource, writtenVersion.orElse(resource.version()), status),
        Answer.Ran.class,
        response -> {
          StepOutcome outcome = response.outcome();
          if (!status.equals(resource.status())) {
            statusOutcome = Optional.of(outcome);
          }
          if (outcome instanceof StepOutcome.Done(ResourceVersion version)) {
            guard = guard.afterWrite(resource.names().self(), version);
            writtenVersion = Optional.of(version);
          } else if (!(outcome instanceof StepOutcome.Unchanged)) {
            statusWriteFailed(resource, outcome);
            return;
          }
          guard = guard.withStatusUncertain(false);
          backoff = backoff.afterStatusWrite();
          onSuccess.run();
        });
  }

  private void statusWriteFailed(ClusterResource resource, StepOutcome outcome) {
    List<StepOutcome> all = Stream.concat(outcomes().stream(), Stream.of(outcome)).toList();
    backoff = backoff.withRetryAfter(all, resource, now);
    if (outcome instanceof StepOutcome.Failed) {
      backOff(Cause.WRITE_FAILED, "the status could not be written");
    } else {
      backOff(Cause.CONFLICT, "the status write was superseded");
    }
  }

  private void backOff(Cause cause, String remark) {
    // Even a conflict is uncertain: a client that resends an applied write receives one.
    guard = guard.withStatusUncertain(true);
    backoff = backoff.afterFailure();
    finish(Requeue.at(backoff.retryAt(cause, key, now)), remark);
  }

  private <R extends Answer> void send(Call call, Class<R> responseType, Consumer<R> handler) {
    request = call;
    onResponse = response -> handler.accept(responseType.cast(response));
  }

  private void finish(Requeue requeue, String remark) {
    request = new Call.Finish(requeue, summary(remark));
  }

  private PassReport summary(String remark) {
    return new PassReport(
        key,
        planned,
        steps,
        completed,
        statusOutcome,
        remark,
        Duration.between(started, now),
        calls);
  }

  private Requeue after(Duration delay) {
    return Requeue.at(now.plus(delay));
  }

  private List<StepOutcome> outcomes() {
    return steps.stream().map(StepRun::outcome).toList();
  }

  private ClusterResource withoutUsedTokens(ClusterResource resource) {
    ClusterResource result = resource;
    for (RetryToken token : usedTokens) {
      result = result.withoutAnnotation(token.annotation());
    }
    return result;
  }

  private static ClusterResource resource(Decision decision) {
    return decision.observed().resource();
  }
}
