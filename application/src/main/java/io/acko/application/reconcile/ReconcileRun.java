package io.acko.application.reconcile;

import io.acko.application.port.kubernetes.LiveVersionReader.Failed;
import io.acko.application.port.kubernetes.LiveVersionReader.Read;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.CallTime;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.StepRun;
import io.acko.application.port.runtime.TimeSource;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.manifest.PdbManifest;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.FirstKeyReading;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.observation.ServiceState;
import io.acko.domain.observation.SuccessorQuery;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.PdbClosing;
import io.acko.domain.plan.PlannedStep;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcilePlan;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.Requeue;
import io.acko.domain.plan.Retry;
import io.acko.domain.plan.RetrySchedule;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteRetries;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ComputationCache;
import io.acko.domain.policy.preflight.Preflight;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.state.dynamicconfig.GetConfigQuery;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One reconcile of one cluster: observe, plan, verify the plan, execute it, and report.
 *
 * <p>All I/O goes through one function, so the simulator can inject a fault between any two
 * requests.
 */
public final class ReconcileRun {
  private final ClusterKey key;
  private final ReconcilePlanner planner;
  private final Function<IoRequest, IoResponse> io;
  private final TimeSource time;
  private final Instant started;

  /** The time of the last response. */
  private Instant now;

  // Passed on to the next reconcile.
  private StaleCacheGuard guard;
  private Optional<ClusterResource> backingOff;
  private final List<ForceRetryAnnotation> usedTokens;
  private ComputationCache cache;
  private WriteRetries retries;
  private Optional<UnsavedTrial> unsavedTrial;
  private Optional<FirstKeyReading> firstKeyReading;
  private ServiceState service;

  /** The status in the cache, without the result of an unsaved trial. */
  private ClusterStatus storedStatus = ClusterStatus.NONE;

  /** The steps that failed verification. They get this outcome without being sent. */
  private final Map<WriteStep, Failure> rejected = new HashMap<>();

  /** The version of the cluster resource, if this run has changed it. */
  private Optional<ResourceVersion> writtenVersion = Optional.empty();

  // Collected for the report.
  private final List<CallTime> calls = new ArrayList<>();
  private final List<StepRun> steps = new ArrayList<>();
  private Optional<ReconcileDecision> planned = Optional.empty();
  private Optional<ReconcileResult> completed = Optional.empty();
  private Optional<StepOutcome> statusOutcome = Optional.empty();

  /** Prepares a reconcile with the state that the previous one left. */
  public ReconcileRun(
      ClusterKey key,
      ReconcilePlanner planner,
      ReconcileMemory memory,
      Function<IoRequest, IoResponse> io,
      TimeSource time) {
    this.key = key;
    this.planner = planner;
    this.io = io;
    this.time = time;
    this.started = time.now();
    this.now = started;
    this.guard = memory.guard();
    this.backingOff = memory.resource();
    this.usedTokens = new ArrayList<>(memory.usedTokens());
    this.cache = memory.cache();
    this.retries = memory.retries();
    this.unsavedTrial = memory.unsavedTrial();
    this.firstKeyReading = memory.firstKeyReading();
    this.service = memory.service();
  }

  /**
   * Runs the reconcile. An unexpected exception is reported and the cluster is requeued, so a bug
   * cannot stop its reconciliation permanently.
   */
  public ReconcileRunResult run() {
    try {
      return switch (call(new IoRequest.Observe(), IoResponse.Observed.class).result()) {
        case ReadResult.NotFound<ObservedCluster> _ ->
            finish(Requeue.ON_CHANGE, "the cluster was deleted");
        case ReadResult.Unknown(String why) -> finish(after(ReconcileTimeouts.CACHE_LAG), why);
        case ReadResult.Found(ObservedCluster cached) -> observe(withMemory(cached));
      };
    } catch (RuntimeException | StackOverflowError | LinkageError error) {
      now = time.now();
      StepOutcome.Failed bug = InternalFailureMapper.of(error.toString());
      backOff(bug, RetrySchedule.SLOW);
      return finish(Requeue.at(retries.status().dueAt()), bug.failure().message());
    }
  }

  /** Adds what earlier reconciles could not store, and forgets what no longer applies. */
  private ObservedCluster withMemory(ObservedCluster cached) {
    usedTokens.removeIf(
        token -> !token.value().equals(cached.resource().annotations().get(token.annotation())));
    ClusterResource stored = withoutUsedTokens(cached.resource());
    storedStatus = stored.status();
    unsavedTrial = unsavedTrial.filter(trial -> trial.stored().equals(storedStatus.breaker()));
    if (!retries.status().isWaiting(now)
        || backingOff.filter(before -> !wasEdited(before, stored)).isEmpty()) {
      retries = retries.withStatus(retries.status().withoutDelay());
    }
    return cached.withResource(unsavedTrial.map(trial -> trial.applyTo(stored)).orElse(stored));
  }

  /** The resource version cannot show this, because a throttled write may have been applied. */
  private static boolean wasEdited(ClusterResource before, ClusterResource current) {
    return !current.uid().equals(before.uid())
        || current.generation() != before.generation()
        || !current.annotations().equals(before.annotations())
        || current.deleting() != before.deleting();
  }

  private ReconcileRunResult observe(ObservedCluster cached) {
    guard = guard.afterObserving(cached);
    Optional<ObjectRef> unseen = guard.unseenWrite(cached);
    if (unseen.isPresent()) {
      return finish(
          after(ReconcileTimeouts.CACHE_LAG),
          "the cache does not show the last write of " + unseen.get());
    }
    List<AerospikeEndpoint> nodes = planner.nodesToQuery(cached);
    if (nodes.isEmpty()) {
      // The caches were read at some point since the start.
      return plan(withService(cached), started, now);
    }
    Instant requested = now;
    IoRequest readNodes = new IoRequest.ReadNodes(nodes, ReconcileTimeouts.NODE_REQUEST);
    ObservedCluster cluster = cached.withNodes(call(readNodes, IoResponse.NodesRead.class).nodes());
    Instant answered = now;
    firstKeyReading = FirstKeyReading.after(firstKeyReading, cluster, answered);
    cluster = withService(cluster.withFirstKeyReading(firstKeyReading));
    Optional<GetConfigQuery> query = planner.runtimeConfigQuery(cluster, answered);
    if (query.isPresent()) {
      IoRequest readConfig = new IoRequest.ReadConfig(query.get(), ReconcileTimeouts.NODE_REQUEST);
      cluster = cluster.withSettings(call(readConfig, IoResponse.ConfigRead.class).settings());
    }
    return plan(cluster, requested, answered);
  }

  private ObservedCluster withService(ObservedCluster observed) {
    ObservedCluster cluster = observed.withServiceSince(service, now);
    service = cluster.aerospike().service();
    return cluster;
  }

  /** The nodes' state was read between {@code requested} and {@code answered}. */
  private ReconcileRunResult plan(ObservedCluster cluster, Instant requested, Instant answered) {
    cache = cache.next();
    ReconcileDecision decision = planner.plan(cluster, answered, cache, retries);
    planned = Optional.of(decision);
    retries = decision.retries();
    if (retries.awaitsStatus()) {
      runProtectiveSteps(decision);
      return awaitStatus("waiting for a Retry-After or a backoff");
    }
    if (StaleCacheGuard.isTooSlow(Duration.between(requested, answered), decision)) {
      return discard(decision, "the Aerospike nodes responded too slowly");
    }
    Optional<SuccessorQuery> successors = planner.successorQuery(decision);
    if (successors.isPresent()) {
      // The answer can take seconds, so the Aerospike nodes are read again afterwards.
      IoRequest check = new IoRequest.CheckSuccessors(successors.get());
      return observe(
          cluster.withSuccessors(call(check, IoResponse.SuccessorsChecked.class).facts()));
    }
    List<IoResponse.Rejection> rejections = dryRun(decision);
    Map<String, Failure> refused = DryRun.preflightRejections(rejections);
    if (!cluster.preflight().rejections().keySet().containsAll(refused.keySet())) {
      return plan(cluster.withPreflightRejections(refused), requested, answered);
    }
    return verify(withPdbClosing(withoutRejected(decision, rejections)));
  }

  private List<IoResponse.Rejection> dryRun(ReconcileDecision decision) {
    List<WriteStep.Apply> objects = DryRun.of(decision.plan());
    IoRequest request = new IoRequest.DryRunApply(resource(decision), objects);
    return objects.isEmpty()
        ? List.of()
        : call(request, IoResponse.DryRunCompleted.class).rejections();
  }

  private ReconcileDecision withPdbClosing(ReconcileDecision decision) {
    Optional<WriteStep.Apply> closed = planner.closedPdbToDryRun(decision);
    if (closed.isEmpty()) {
      return decision;
    }
    IoRequest request = new IoRequest.DryRunApply(resource(decision), List.of(closed.get()));
    Optional<Failure> failure =
        call(request, IoResponse.DryRunCompleted.class).rejections().stream()
            .map(IoResponse.Rejection::failure)
            .findFirst();
    return decision.withPdbClosing(PdbClosing.ofDryRun(failure));
  }

  private ReconcileDecision withoutRejected(
      ReconcileDecision decision, List<IoResponse.Rejection> rejections) {
    Optional<Failure> failure = DryRun.permanent(rejections);
    if (failure.isEmpty()) {
      return decision;
    }
    List<WriteStep> excluded = DryRun.excluded(decision.plan(), rejections);
    if (DryRun.invalidatesPlan(decision, excluded)) {
      planned = Optional.of(planner.reject(decision, failure.get(), cache));
      return planned.get();
    }
    excluded.forEach(step -> rejected.put(step, failure.get()));
    return decision;
  }

  /** Before anything irreversible, confirms the caches by an uncached read (ADR 0036). */
  private ReconcileRunResult verify(ReconcileDecision decision) {
    List<WriteStep> remaining =
        decision.plan().steps().stream().filter(step -> !rejected.containsKey(step)).toList();
    if (!guard.requiresLiveRead(decision.observed(), remaining)
        && !decision.hasIrreversibleState()) {
      return execute(decision);
    }
    ObservedResourceVersions cached = ObservedResourceVersions.of(decision.observed());
    StepOutcome confirmation = new StepOutcome.Unchanged();
    switch (call(new IoRequest.VerifyVersions(cached), IoResponse.VersionsRead.class).result()) {
      case Failed(Failure failure) when decision.hasIrreversibleState() ->
          confirmation = new StepOutcome.Failed(failure);
      case Failed(Failure failure) ->
          decision.plan().planned().stream()
              .filter(step -> !protectsUnverified(decision, step))
              .forEach(step -> rejected.putIfAbsent(step.step(), failure));
      case Read(ObservedResourceVersions live) -> {
        Optional<ObjectRef> outdated = cached.firstDifference(live);
        if (outdated.isPresent()) {
          return discard(decision, "the cached " + outdated.get() + " is outdated");
        }
        if (guard.requiresStatusConfirmation(decision.observed())) {
          confirmation = writeStatus(resource(decision), storedStatus);
        }
      }
    }
    if (!confirmation.succeeded()) {
      runProtectiveSteps(decision);
      return statusNotWritten(resource(decision), confirmation);
    }
    return execute(decision);
  }

  private ReconcileRunResult execute(ReconcileDecision decision) {
    List<StepOutcome> outcomes = new ArrayList<>();
    Optional<WriteStep> next = decision.plan().next(outcomes);
    while (next.isPresent()) {
      WriteStep step = next.get();
      Failure rejection = rejected.get(step);
      outcomes.add(
          rejection == null
              ? Preflight.withAdvice(step, runStep(resource(decision), step))
              : step.effectiveOutcome(new StepOutcome.Failed(rejection)));
      next = decision.plan().next(outcomes);
    }
    return report(resource(decision), planner.complete(decision, outcomes, now, cache));
  }

  /** Records the events, writes the status, and only then removes the force annotations. */
  private ReconcileRunResult report(ClusterResource resource, ReconcileResult result) {
    completed = Optional.of(result);
    retries = retries.withWrites(result.retries().all());
    for (ClusterEvent event : result.events()) {
      call(new IoRequest.RecordEvent(resource, event), IoResponse.EventRecorded.class);
    }
    if (result.status().filter(status -> !status.equals(storedStatus)).isPresent()) {
      statusOutcome = Optional.of(writeStatus(resource, result.status().get()));
      if (!statusOutcome.get().succeeded()) {
        rememberTrial(resource, result.status().get());
        return statusNotWritten(resource, statusOutcome.get());
      }
    }
    ReconcileReport summary = summary("");
    usedTokens.addAll(result.usedTokens());
    List.copyOf(usedTokens).forEach(token -> removeToken(resource, token));
    Requeue removal =
        usedTokens.isEmpty() ? Requeue.ON_CHANGE : after(ReconcileTimeouts.ANNOTATION_RETRY);
    return new ReconcileRunResult(result.requeue().or(removal), summary, memory());
  }

  /** Remembers a token that cannot be removed, or it would force a retry in every reconcile. */
  private void removeToken(ClusterResource resource, ForceRetryAnnotation token) {
    MetadataPatch removal = new MetadataPatch.RemoveAnnotation(token.annotation(), token.value());
    StepOutcome outcome = runStep(resource, WriteStep.PatchMetadata.of(resource, removal));
    if (!(outcome instanceof StepOutcome.Failed)) {
      usedTokens.remove(token);
    } else if (outcome.retryAfter().isPresent()) {
      backingOff = Optional.of(withoutUsedTokens(resource));
      backOff(outcome, RetrySchedule.STATUS);
    }
  }

  private void rememberTrial(ClusterResource resource, ClusterStatus unsaved) {
    Optional<UnsavedTrial> trial =
        UnsavedTrial.of(resource.generation(), storedStatus.breaker(), unsaved.breaker());
    if (trial.isPresent()) {
      unsavedTrial = trial;
      usedTokens.addAll(completed.orElseThrow().usedTokens());
    }
  }

  // Reconciles that end without a status.

  /** Ends a reconcile whose input was outdated. Closing the PDB is safe with any input. */
  private ReconcileRunResult discard(ReconcileDecision decision, String why) {
    runUnreported(decision, step -> closesPdb(step.step()));
    return finish(after(ReconcileTimeouts.OUTDATED_PLAN), why);
  }

  /** Closes the PDB and lets pods start in a reconcile that cannot write the status. */
  private void runProtectiveSteps(ReconcileDecision decision) {
    runUnreported(
        decision,
        step ->
            closesPdb(step.step())
                || (protectsUnverified(decision, step) && !needsStatus(step.step())));
  }

  /** Runs steps whose outcomes the breaker does not see, so only their own backoff limits them. */
  private void runUnreported(ReconcileDecision decision, Predicate<PlannedStep> selected) {
    for (PlannedStep step : decision.plan().planned()) {
      if (selected.test(step) && !retries.delays(step.step(), now)) {
        StepOutcome outcome = runStep(resource(decision), step.step());
        retries = retries.after(new ReconcilePlan.Attempt(step, outcome), now);
      }
    }
  }

  private boolean protectsUnverified(ReconcileDecision decision, PlannedStep step) {
    return step.role() == PlannedStep.Role.PROTECTIVE
        && !guard.requiresLiveRead(decision.observed(), List.of(step.step()));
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

  private ReconcileRunResult statusNotWritten(ClusterResource resource, StepOutcome outcome) {
    boolean failed = outcome instanceof StepOutcome.Failed;
    // Conflicts back off only while the cache keeps the version that caused them.
    if (!failed
        && backingOff.filter(before -> before.version().equals(resource.version())).isEmpty()) {
      retries = retries.withStatus(Retry.NONE);
    }
    backingOff = Optional.of(withoutUsedTokens(resource));
    backOff(outcome, RetrySchedule.STATUS);
    // No trial runs during this delay, so it must not exceed theirs.
    retries = retries.withStatus(retries.status().withDelayOfAtMost(planner.maxBackoff(resource)));
    return awaitStatus(
        failed ? "the status could not be written" : "the status write had a conflict");
  }

  private void backOff(StepOutcome outcome, RetrySchedule onFailure) {
    // Even a conflict is uncertain: a client that resends an applied write receives one.
    guard = guard.withStatusUncertain(true);
    retries = retries.withStatus(retries.status().next(outcome, onFailure, key.toString(), now));
  }

  /** Keeps polling the pods during the wait, because no watch event reports a migration. */
  private ReconcileRunResult awaitStatus(String why) {
    Requeue due = Requeue.at(retries.status().dueAt());
    boolean hasPods = planned.filter(decision -> !decision.observed().pods().isEmpty()).isPresent();
    return finish(hasPods ? due.or(after(ReconcileTimeouts.PROTECTION_POLL)) : due, why);
  }

  // Requests.

  private StepOutcome runStep(ClusterResource owner, WriteStep step) {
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
  private StepOutcome writeStatus(ClusterResource resource, ClusterStatus status) {
    IoRequest update =
        new IoRequest.UpdateStatus(resource, writtenVersion.orElse(resource.version()), status);
    StepOutcome outcome = call(update, IoResponse.Executed.class).outcome();
    if (outcome instanceof StepOutcome.Done(ResourceVersion version)) {
      guard = guard.afterWrite(resource.names().self(), version);
      writtenVersion = Optional.of(version);
    }
    if (outcome.succeeded()) {
      guard = guard.withStatusUncertain(false);
      retries = retries.withStatus(Retry.NONE);
      backingOff = Optional.empty();
    }
    return outcome;
  }

  private <R extends IoResponse> R call(IoRequest request, Class<R> responseType) {
    IoResponse response = io.apply(request);
    Instant sent = now;
    now = time.now();
    calls.add(new CallTime(request.callType(), sent, now));
    return responseType.cast(response);
  }

  private ReconcileRunResult finish(Requeue requeue, String earlyEndReason) {
    return new ReconcileRunResult(requeue, summary(earlyEndReason), memory());
  }

  private ReconcileMemory memory() {
    return new ReconcileMemory(
        guard, backingOff, usedTokens, cache, retries, unsavedTrial, firstKeyReading, service);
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
