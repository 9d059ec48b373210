package io.acko.application.reconcile;

import io.acko.application.port.kubernetes.LiveVersionReader.Failed;
import io.acko.application.port.kubernetes.LiveVersionReader.Read;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.CallTime;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.StepRun;
import io.acko.application.reconcile.RetryBackoff.Cause;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.manifest.PdbManifest;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.FirstKeyReading;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.PlannedStep;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcilePlan;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.Requeue;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteRetries;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ComputationCache;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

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
 * response to {@link #feed}, until the request is {@link IoRequest.Finish}. The simulator can
 * therefore inject a fault between any two requests. Each method below ends by calling another one,
 * by sending a request together with the code that handles its response, or by finishing.
 */
public final class ReconcileRun {
  private final ClusterKey key;
  private final ReconcilePlanner planner;
  private final Instant started;
  private Instant now;

  private IoRequest request;
  private Consumer<IoResponse> onResponse;

  // Passed on to the next reconcile.
  private StaleCacheGuard guard;
  private RetryBackoff backoff;
  private final List<ForceRetryAnnotation> usedTokens;
  private ComputationCache cache;
  private WriteRetries retries;
  private Optional<UnsavedTrial> unsavedTrial;
  private Optional<FirstKeyReading> firstKeyReading;

  /** The status in the cache, without the result of an unsaved trial. */
  private ClusterStatus storedStatus = ClusterStatus.NONE;

  /** Whether the cache has the same version of the resource as in the previous reconcile. */
  private boolean sameVersion;

  /** The steps that failed verification. They get this outcome without being sent. */
  private final Map<WriteStep, Failure> rejected = new HashMap<>();

  private final List<StepOutcome> outcomes = new ArrayList<>();

  /** The version of the cluster resource, if this run has changed it. */
  private Optional<ResourceVersion> writtenVersion = Optional.empty();

  // Collected for the report.
  private final List<CallTime> calls = new ArrayList<>();
  private final List<StepRun> steps = new ArrayList<>();
  private Optional<ReconcileDecision> planned = Optional.empty();
  private Optional<ReconcileResult> completed = Optional.empty();
  private Optional<StepOutcome> statusOutcome = Optional.empty();

  /** Starts a reconcile with the state that the previous one left. */
  public ReconcileRun(
      ClusterKey key, ReconcilePlanner planner, ReconcileMemory memory, Instant started) {
    this.key = key;
    this.planner = planner;
    this.started = started;
    this.now = started;
    this.guard = memory.guard();
    this.backoff = memory.backoff();
    this.usedTokens = new ArrayList<>(memory.usedTokens());
    this.cache = memory.cache();
    this.retries = memory.retries();
    this.unsavedTrial = memory.unsavedTrial();
    this.firstKeyReading = memory.firstKeyReading();
    this.request = new IoRequest.Observe();
    this.onResponse = response -> observe((IoResponse.Observed) response);
  }

  /** Returns the pending request. It stays the same until {@link #feed} is called. */
  public IoRequest next() {
    return request;
  }

  /** Handles the response to the pending request, received at {@code at}. */
  public void feed(IoResponse response, Instant at) {
    calls.add(new CallTime(request.callType(), now, at));
    now = at;
    onResponse.accept(response);
  }

  /** Returns the state for the next reconcile. */
  public ReconcileMemory memory() {
    return new ReconcileMemory(
        guard, backoff, usedTokens, cache, retries, unsavedTrial, firstKeyReading);
  }

  /** Ends the reconcile after an exception in the operator, and schedules a retry. */
  public ReconcileRunResult abort(String error, Instant at) {
    now = at;
    backOff(Cause.BUG, ReconcileReport.INTERNAL_ERROR + error);
    return new ReconcileRunResult((IoRequest.Finish) request, memory());
  }

  // Phase 1: observe.

  private void observe(IoResponse.Observed response) {
    switch (response.result()) {
      case ReadResult.NotFound<ObservedCluster> _ ->
          finish(Requeue.ON_CHANGE, "the cluster was deleted or belongs to another shard");
      case ReadResult.Unknown(String why) -> finish(after(ReconcileTimeouts.CACHE_LAG), why);
      case ReadResult.Found(ObservedCluster cluster) -> checkPreconditions(cluster);
    }
  }

  private void checkPreconditions(ObservedCluster cached) {
    usedTokens.removeIf(
        token -> !token.value().equals(cached.resource().annotations().get(token.annotation())));
    ClusterResource stored = withoutUsedTokens(cached.resource());
    storedStatus = stored.status();
    unsavedTrial = unsavedTrial.filter(trial -> trial.stored().equals(storedStatus.breaker()));
    ObservedCluster cluster =
        cached.withResource(unsavedTrial.map(trial -> trial.applyTo(stored)).orElse(stored));
    sameVersion = guard.newest().equals(stored.version());
    guard = guard.afterObserving(cluster);
    backoff = backoff.withoutExpiredRetryAfter(cluster.resource(), now);

    Optional<ObjectRef> unseen = guard.unseenWrite(cluster);
    if (unseen.isPresent()) {
      finish(
          after(ReconcileTimeouts.CACHE_LAG),
          "the cache does not show the last write of " + unseen.get());
    } else {
      readNodes(cluster);
    }
  }

  private void readNodes(ObservedCluster cluster) {
    List<AerospikeEndpoint> nodes = planner.nodesToQuery(cluster);
    if (nodes.isEmpty()) {
      // The caches were read at some point since the start.
      plan(cluster, started, now);
      return;
    }
    Instant requested = now;
    send(
        new IoRequest.ReadNodes(nodes, ReconcileTimeouts.NODE_REQUEST),
        IoResponse.NodesRead.class,
        response -> {
          ObservedCluster read = cluster.withNodes(response.nodes());
          firstKeyReading = FirstKeyReading.after(firstKeyReading, read, now);
          readRuntimeConfig(read.withFirstKeyReading(firstKeyReading), requested, now);
        });
  }

  private void readRuntimeConfig(ObservedCluster cluster, Instant requested, Instant answered) {
    planner
        .runtimeConfigQuery(cluster)
        .ifPresentOrElse(
            query ->
                send(
                    new IoRequest.ReadConfig(query, ReconcileTimeouts.NODE_REQUEST),
                    IoResponse.ConfigRead.class,
                    response ->
                        plan(cluster.withSettings(response.settings()), requested, answered)),
            () -> plan(cluster, requested, answered));
  }

  // Phase 2: plan.

  /** The nodes' state was read between {@code requested} and {@code answered}. */
  private void plan(ObservedCluster cluster, Instant requested, Instant answered) {
    cache = cache.next();
    ReconcileDecision decision = planner.plan(cluster, answered, cache, retries);
    planned = Optional.of(decision);
    retries = decision.retries();
    if (backoff.retryAfter().isPresent()) {
      Instant until = backoff.retryAfter().get().until();
      protect(decision, () -> finish(pollUntil(until), "waiting for a Retry-After or a backoff"));
    } else if (StaleCacheGuard.isTooSlow(Duration.between(requested, answered), decision)) {
      discard(decision, "the Aerospike nodes responded too slowly");
    } else {
      verify(decision, other -> plan(other, requested, answered));
    }
  }

  // Phase 3: verify.

  private void verify(ReconcileDecision decision, Consumer<ObservedCluster> replan) {
    List<WriteStep.Apply> objects = DryRun.of(decision.plan());
    if (objects.isEmpty()) {
      verifyVersions(decision);
      return;
    }
    send(
        new IoRequest.DryRunApply(resource(decision), objects),
        IoResponse.DryRunCompleted.class,
        response ->
            DryRun.preflightQuotaRejection(response.rejections())
                .ifPresentOrElse(
                    message ->
                        replan.accept(decision.observed().withPreflightQuotaRejection(message)),
                    () ->
                        DryRun.permanent(response.rejections())
                            .ifPresentOrElse(
                                failure -> exclude(decision, response.rejections(), failure),
                                () -> verifyVersions(decision))));
  }

  private void exclude(
      ReconcileDecision decision, List<IoResponse.Rejection> rejections, Failure failure) {
    List<WriteStep> excluded = DryRun.excluded(decision.plan(), rejections);
    if (DryRun.invalidatesPlan(decision, excluded)) {
      planned = Optional.of(planner.reject(decision, failure, cache));
      verifyVersions(planned.get());
    } else {
      excluded.forEach(step -> rejected.put(step, failure));
      verifyVersions(decision);
    }
  }

  private void verifyVersions(ReconcileDecision decision) {
    List<WriteStep> remaining =
        decision.plan().steps().stream().filter(step -> !rejected.containsKey(step)).toList();
    if (!guard.requiresLiveRead(decision.observed(), remaining)
        && !decision.hasIrreversibleState()) {
      execute(decision);
      return;
    }
    ObservedResourceVersions cached = ObservedResourceVersions.of(decision.observed());
    send(
        new IoRequest.VerifyVersions(cached),
        IoResponse.VersionsRead.class,
        response -> {
          switch (response.result()) {
            case Failed(Failure failure) when decision.hasIrreversibleState() ->
                protect(
                    decision,
                    () -> statusWriteFailed(resource(decision), new StepOutcome.Failed(failure)));
            case Failed(Failure failure) -> executeUnverified(decision, failure);
            case Read(ObservedResourceVersions live) ->
                cached
                    .firstDifference(live)
                    .ifPresentOrElse(
                        ref -> discard(decision, "the cached " + ref + " is outdated"),
                        () -> verifyStatus(decision));
          }
        });
  }

  /** Runs only the protective steps that need no uncached read. */
  private void executeUnverified(ReconcileDecision decision, Failure failure) {
    for (PlannedStep one : decision.plan().planned()) {
      if (one.role() != PlannedStep.Role.PROTECTIVE
          || guard.requiresLiveRead(decision.observed(), List.of(one.step()))) {
        rejected.putIfAbsent(one.step(), failure);
      }
    }
    execute(decision);
  }

  private void verifyStatus(ReconcileDecision decision) {
    if (guard.requiresStatusConfirmation(decision.observed())) {
      writeStatus(
          resource(decision),
          storedStatus,
          () -> execute(decision),
          outcome -> protect(decision, () -> statusWriteFailed(resource(decision), outcome)));
    } else {
      execute(decision);
    }
  }

  /** Ends a reconcile whose input was outdated. Closing the PDB is safe with any input. */
  private void discard(ReconcileDecision decision, String earlyEndReason) {
    runUnreported(
        decision,
        decision.plan().planned().stream().filter(one -> closesPdb(one.step())).iterator(),
        () -> finish(after(ReconcileTimeouts.OUTDATED_PLAN), earlyEndReason));
  }

  /** Closes the PDB and lets pods start in a reconcile that cannot write the status. */
  private void protect(ReconcileDecision decision, Runnable then) {
    runUnreported(
        decision,
        decision.plan().planned().stream()
            .filter(one -> one.role() == PlannedStep.Role.PROTECTIVE && !needsStatus(one.step()))
            .filter(
                one ->
                    closesPdb(one.step())
                        || !guard.requiresLiveRead(decision.observed(), List.of(one.step())))
            .iterator(),
        then);
  }

  private static boolean closesPdb(WriteStep step) {
    return step instanceof WriteStep.Apply apply
        && apply.expected().isPresent()
        && PdbManifest.blocksEvictions(apply.manifest());
  }

  /** The status records a fence, and the stable observation that allows evictions. */
  private static boolean needsStatus(WriteStep step) {
    return step.target().kind() == ObjectKind.POD_DISRUPTION_BUDGET
        ? !(step instanceof WriteStep.Apply apply && PdbManifest.blocksEvictions(apply.manifest()))
        : step instanceof WriteStep.Annotate annotate && annotate.isFence();
  }

  /** Runs steps whose outcomes the breaker does not see, so only their own backoff limits them. */
  private void runUnreported(
      ReconcileDecision decision, Iterator<PlannedStep> remaining, Runnable then) {
    if (!remaining.hasNext()) {
      then.run();
      return;
    }
    PlannedStep next = remaining.next();
    if (retries.delays(next.step(), now)) {
      runUnreported(decision, remaining, then);
      return;
    }
    runStep(
        resource(decision),
        next.step(),
        outcome -> {
          retries = retries.after(new ReconcilePlan.Attempt(next, outcome), now);
          runUnreported(decision, remaining, then);
        });
  }

  // Phase 4: execute.

  private void execute(ReconcileDecision decision) {
    Optional<WriteStep> next = decision.plan().next(outcomes);
    if (next.isEmpty()) {
      report(decision);
      return;
    }
    Consumer<StepOutcome> proceed =
        outcome -> {
          outcomes.add(outcome);
          execute(decision);
        };
    WriteStep step = next.get();
    Optional.ofNullable(rejected.get(step))
        .ifPresentOrElse(
            failure -> proceed.accept(step.effectiveOutcome(new StepOutcome.Failed(failure))),
            () -> runStep(resource(decision), step, proceed));
  }

  private void runStep(ClusterResource owner, WriteStep step, Consumer<StepOutcome> then) {
    send(
        IoRequest.of(owner, step),
        IoResponse.Executed.class,
        response -> {
          StepOutcome outcome = step.effectiveOutcome(response.outcome());
          steps.add(new StepRun(step, outcome));
          if (outcome instanceof StepOutcome.Done(ResourceVersion version)) {
            guard = guard.afterWrite(step.target(), version);
            if (step instanceof WriteStep.PatchMetadata) {
              writtenVersion = Optional.of(version);
            }
          }
          then.accept(outcome);
        });
  }

  // Phase 5: report.

  private void report(ReconcileDecision decision) {
    ReconcileResult result = planner.complete(decision, outcomes, now);
    completed = Optional.of(result);
    retries = result.retries();
    recordEvents(resource(decision), result, result.events().iterator());
  }

  private void recordEvents(
      ClusterResource resource, ReconcileResult result, Iterator<ClusterEvent> events) {
    if (events.hasNext()) {
      send(
          new IoRequest.RecordEvent(resource, events.next()),
          IoResponse.EventRecorded.class,
          _ -> recordEvents(resource, result, events));
    } else {
      updateStatus(resource, result);
    }
  }

  private void updateStatus(ClusterResource resource, ReconcileResult result) {
    result
        .status()
        .filter(status -> !status.equals(storedStatus))
        .ifPresentOrElse(
            status ->
                writeStatus(
                    resource,
                    status,
                    () -> cleanUp(resource, result),
                    outcome -> statusWriteFailed(resource, outcome)),
            () -> cleanUp(resource, result));
  }

  private void cleanUp(ClusterResource resource, ReconcileResult result) {
    if (resource.deleting()) {
      // Single writes do not back off during deletion, so the whole reconcile waits.
      backoff = backoff.withRetryAfter(outcomes, resource, now);
    }
    List<WriteStep.ApiWrite> removals = new ArrayList<>(result.postStatusSteps());
    usedTokens.forEach(
        token ->
            removals.add(
                WriteStep.PatchMetadata.of(
                    resource,
                    new MetadataPatch.RemoveAnnotation(token.annotation(), token.value()))));
    removeTokens(resource, removals.iterator(), result.requeue(), summary(""));
  }

  /** Remembers a token that cannot be removed, or it would force a trial in every reconcile. */
  private void removeTokens(
      ClusterResource resource,
      Iterator<WriteStep.ApiWrite> removals,
      Requeue requeue,
      ReconcileReport summary) {
    if (!removals.hasNext()) {
      request = new IoRequest.Finish(requeue, summary);
      return;
    }
    WriteStep step = removals.next();
    runStep(
        resource,
        step,
        outcome -> {
          boolean failed = outcome instanceof StepOutcome.Failed;
          if (step
              instanceof
              WriteStep.PatchMetadata(
                  var _,
                  MetadataPatch.RemoveAnnotation(var name, var value),
                  var _)) {
            ForceRetryAnnotation token = new ForceRetryAnnotation(name, value);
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

  /** Writes the status conditionally. */
  private void writeStatus(
      ClusterResource resource,
      ClusterStatus status,
      Runnable onSuccess,
      Consumer<StepOutcome> onFailure) {
    send(
        new IoRequest.UpdateStatus(resource, writtenVersion.orElse(resource.version()), status),
        IoResponse.Executed.class,
        response -> {
          StepOutcome outcome = response.outcome();
          if (!status.equals(storedStatus)) {
            statusOutcome = Optional.of(outcome);
          }
          if (outcome instanceof StepOutcome.Done(ResourceVersion version)) {
            guard = guard.afterWrite(resource.names().self(), version);
            writtenVersion = Optional.of(version);
          } else if (!(outcome instanceof StepOutcome.Unchanged)) {
            rememberTrial(resource, status);
            onFailure.accept(outcome);
            return;
          }
          guard = guard.withStatusUncertain(false);
          backoff = backoff.afterStatusWrite();
          onSuccess.run();
        });
  }

  private void rememberTrial(ClusterResource resource, ClusterStatus unsaved) {
    UnsavedTrial.of(resource.generation(), storedStatus.breaker(), unsaved.breaker())
        .ifPresent(
            trial -> {
              unsavedTrial = Optional.of(trial);
              if (!resource.spec().paused()) {
                usedTokens.addAll(resource.retryTokens());
              }
            });
  }

  private void statusWriteFailed(ClusterResource resource, StepOutcome outcome) {
    backoff = backoff.withRetryAfter(List.of(outcome), withoutUsedTokens(resource), now);
    if (outcome instanceof StepOutcome.Failed) {
      Instant retry = backOff(Cause.WRITE_FAILED, "the status could not be written");
      if (retry.isAfter(now.plus(ReconcileTimeouts.PROTECTION_POLL))) {
        backoff = backoff.waitingUntil(retry, withoutUsedTokens(resource), now);
      }
    } else {
      backOff(
          sameVersion && backoff.failures() > 0 ? Cause.STALE_CACHE : Cause.CONFLICT,
          "the status write had a conflict");
    }
  }

  private Instant backOff(Cause cause, String earlyEndReason) {
    // Even a conflict is uncertain: a client that resends an applied write receives one.
    guard = guard.withStatusUncertain(true);
    backoff = backoff.afterFailure();
    Instant retry = backoff.retryAt(cause, key, now);
    finish(cause == Cause.BUG ? Requeue.at(retry) : pollUntil(retry), earlyEndReason);
    return retry;
  }

  /** Keeps polling the pods during a wait, because no watch event reports a migration. */
  private Requeue pollUntil(Instant end) {
    return planned.filter(decision -> !decision.observed().pods().isEmpty()).isPresent()
        ? Requeue.at(end).or(after(ReconcileTimeouts.PROTECTION_POLL))
        : Requeue.at(end);
  }

  private <R extends IoResponse> void send(
      IoRequest call, Class<R> responseType, Consumer<R> handler) {
    request = call;
    onResponse = response -> handler.accept(responseType.cast(response));
  }

  private void finish(Requeue requeue, String earlyEndReason) {
    request = new IoRequest.Finish(requeue, summary(earlyEndReason));
  }

  private ReconcileReport summary(String earlyEndReason) {
    return new ReconcileReport(
        key,
        planned,
        steps,
        completed,
        statusOutcome,
        earlyEndReason,
        Duration.between(started, now),
        calls);
  }

  private Requeue after(Duration delay) {
    return Requeue.at(now.plus(delay));
  }

  private ClusterResource withoutUsedTokens(ClusterResource resource) {
    ClusterResource result = resource;
    for (ForceRetryAnnotation token : usedTokens) {
      result = result.withoutAnnotation(token.annotation());
    }
    return result;
  }

  private static ClusterResource resource(ReconcileDecision decision) {
    return decision.observed().resource();
  }
}
