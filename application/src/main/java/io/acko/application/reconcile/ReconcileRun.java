package io.acko.application.reconcile;

import io.acko.application.port.kubernetes.LiveVersionReader.Failed;
import io.acko.application.port.kubernetes.LiveVersionReader.Read;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.application.port.runtime.TimeSource;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.manifest.PdbManifest;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.FirstKeyReading;
import io.acko.domain.observation.MigrationReading;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.observation.ServiceState;
import io.acko.domain.observation.SuccessorQuery;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.PdbClosing;
import io.acko.domain.plan.PlannedStep;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcilePlan;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.Requeue;
import io.acko.domain.plan.RetrySchedule;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteRetries;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ComputationCache;
import io.acko.domain.policy.preflight.Preflight;
import io.acko.domain.policy.preflight.SchedulingRoomSurvey;
import io.acko.domain.policy.resources.NetworkIsolationPolicy;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.dynamicconfig.GetConfigQuery;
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
 * One reconcile of one cluster. {@link #run} shows its five stages:
 *
 * <ol>
 *   <li><b>Observe</b> reads the Kubernetes objects from the caches, and queries the Aerospike
 *       nodes.
 *   <li><b>Plan</b> lets the circuit breaker and the policies decide what to write.
 *   <li><b>Verify</b> confirms that the caches are up to date, if the plan cannot be undone.
 *   <li><b>Execute</b> sends the writes.
 *   <li><b>Report</b> passes their outcomes to the breaker, and records the events and the status.
 * </ol>
 *
 * <p>Each of the first three stages can end the reconcile early, for example because a cache is
 * outdated. All I/O goes through one function, so the simulator can inject a fault between any two
 * requests.
 */
public final class ReconcileRun {
  /** A cluster whose state was read between {@code requested} and {@code answered}. */
  private record Observation(ObservedCluster cluster, Instant requested, Instant answered) {}

  /** A plan with the outcomes of its steps, in the order in which they ran. */
  private record Execution(ReconcileDecision decision, List<StepOutcome> outcomes) {}

  private final ClusterKey key;
  private final ReconcilePlanner planner;
  private final ReconcileRequests requests;
  private final StatusCommit status;
  private final Instant started;

  // Passed on to the next reconcile.
  private Optional<ClusterSpec> spec;
  private ComputationCache cache;
  private WriteRetries retries;
  private Optional<FirstKeyReading> firstKeyReading;
  private Optional<MigrationReading> migrationReading;
  private ServiceState service;
  private SchedulingRoomSurvey survey;

  /** The steps that failed a dry run or the verification. They fail without being sent. */
  private final Map<WriteStep, Failure> rejected = new HashMap<>();

  // Collected for the report.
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
    this.requests = new ReconcileRequests(io, time, memory.guard());
    this.status = new StatusCommit(key, requests, memory);
    this.started = requests.now();
    this.spec = memory.spec();
    this.cache = memory.cache();
    this.retries = memory.retries();
    this.firstKeyReading = memory.firstKeyReading();
    this.migrationReading = memory.migrationReading();
    this.service = memory.service();
    this.survey = memory.survey();
  }

  /**
   * Runs the reconcile. An unexpected exception is reported and the cluster is requeued, so a bug
   * cannot stop its reconciliation permanently.
   */
  public ReconcileRunResult run() {
    try {
      return observe()
          .then(this::plan)
          .then(this::verify)
          .then(this::execute)
          .endWith(this::report);
    } catch (RuntimeException | StackOverflowError | LinkageError error) {
      requests.updateTime();
      StepOutcome.Failed bug = InternalFailureMapper.of(error.toString());
      status.backOff(bug, RetrySchedule.SLOW);
      return finish(Requeue.at(status.nextAttempt().dueAt()), bug.failure().message());
    }
  }

  // Stage 1: observe.

  private Progress<Observation> observe() {
    return readCaches().then(this::requireOwnWrites).then(this::readAgents).then(this::readNodes);
  }

  private Progress<ObservedCluster> readCaches() {
    return switch (requests.call(new IoRequest.Observe(), IoResponse.Observed.class).result()) {
      case ReadResult.NotFound<ObservedCluster> _ ->
          end(Requeue.ON_CHANGE, "the cluster was deleted");
      case ReadResult.Unknown(String why) -> end(after(ReconcileTimeouts.CACHE_LAG), why);
      case ReadResult.Found(ObservedCluster cached) ->
          new Progress.Continued<>(
              withParsedSpec(status.withMemory(cached)).withSchedulingRoom(survey.room()));
    };
  }

  private ObservedCluster withParsedSpec(ObservedCluster cached) {
    ClusterResource resource = spec.map(cached.resource()::reusing).orElse(cached.resource());
    spec = Optional.of(resource.spec());
    return cached.withResource(resource);
  }

  private Progress<ObservedCluster> requireOwnWrites(ObservedCluster cached) {
    Optional<ObjectRef> unseen = requests.unseenWrite(cached);
    if (unseen.isPresent()) {
      return end(
          after(ReconcileTimeouts.CACHE_LAG),
          "the cache does not show the last write of " + unseen.get());
    }
    return new Progress.Continued<>(cached);
  }

  /** Comes before the nodes, so that a silent agent does not make their responses older. */
  private Progress<ObservedCluster> readAgents(ObservedCluster cached) {
    List<AerospikeEndpoint> agents = planner.agentsToQuery(cached);
    IoRequest read = new IoRequest.ReadAgents(agents, ReconcileTimeouts.AGENT_REQUEST);
    return new Progress.Continued<>(
        agents.isEmpty()
            ? cached
            : cached.withAgents(requests.call(read, IoResponse.AgentsRead.class).states()));
  }

  private Progress<Observation> readNodes(ObservedCluster cached) {
    List<AerospikeEndpoint> nodes = planner.nodesToQuery(cached);
    if (nodes.isEmpty()) {
      // The caches were read at some point since the start.
      return new Progress.Continued<>(
          new Observation(withService(cached), started, requests.now()));
    }
    Instant requested = requests.now();
    IoRequest readNodes = new IoRequest.ReadNodes(nodes, ReconcileTimeouts.NODE_REQUEST);
    ObservedCluster cluster =
        cached.withNodes(requests.call(readNodes, IoResponse.NodesRead.class).nodes());
    Instant answered = requests.now();
    firstKeyReading = FirstKeyReading.after(firstKeyReading, cluster, answered);
    cluster = withService(cluster.withFirstKeyReading(firstKeyReading));
    cluster = cluster.withMigrationsSince(migrationReading, answered);
    migrationReading = cluster.aerospike().migrationReading();
    Optional<GetConfigQuery> query = planner.runtimeConfigQuery(cluster, answered);
    if (query.isPresent()) {
      IoRequest readConfig = new IoRequest.ReadConfig(query.get(), ReconcileTimeouts.NODE_REQUEST);
      cluster =
          cluster.withSettings(requests.call(readConfig, IoResponse.ConfigRead.class).settings());
    }
    return new Progress.Continued<>(new Observation(cluster, requested, answered));
  }

  /**
   * Adds the ways in which the Aerospike nodes refuse client requests or drop records, and keeps
   * their error counters for the next comparison. "Service" means serving clients, not a Kubernetes
   * Service.
   */
  private ObservedCluster withService(ObservedCluster observed) {
    ObservedCluster cluster = observed.withServiceSince(service, requests.now());
    service = cluster.aerospike().service();
    return cluster;
  }

  // Stage 2: plan.

  /**
   * Plans the writes. A plan can raise a question that only the API server can answer, such as
   * whether it would admit the replacement of a pod. The plan is then made again with the answer.
   */
  private Progress<ReconcileDecision> plan(Observation observation) {
    ObservedCluster cluster = observation.cluster();
    Instant requested = observation.requested();
    Instant answered = observation.answered();
    cache = cache.next();
    ReconcileDecision decision = planner.plan(cluster, answered, cache, currentRetries());
    planned = Optional.of(decision);
    retries = decision.retries();
    // The status write is throttled or has a long backoff. Until it is due, only protect the pods.
    if (retries.awaitsStatus()) {
      runProtectiveSteps(decision);
      return new Progress.Ended<>(awaitStatus("waiting for a Retry-After or a backoff"));
    }
    if (StaleCacheGuard.isTooSlow(Duration.between(requested, answered), decision)) {
      return discard(decision, "the Aerospike nodes responded too slowly");
    }
    Optional<SuccessorQuery> successors = planner.successorQuery(decision);
    if (successors.isPresent()) {
      // The answer can take seconds, so the Aerospike nodes are read again afterwards.
      IoRequest check = new IoRequest.CheckSuccessors(successors.get());
      var facts = requests.call(check, IoResponse.SuccessorsChecked.class).facts();
      return readNodes(cluster.withSuccessors(facts)).then(this::plan);
    }
    List<IoResponse.Rejection> rejections = dryRun(decision);
    // A preflight pod is a short-lived pod that tests a change. If the dry run shows a new refusal
    // of such a pod, plan again, so that the planner can try other resource requests.
    Map<String, Failure> refused = DryRun.preflightRejections(rejections);
    if (!cluster.preflight().rejections().keySet().containsAll(refused.keySet())) {
      return plan(new Observation(cluster.withPreflightRejections(refused), requested, answered));
    }
    return new Progress.Continued<>(withPdbClosing(withoutRejected(decision, rejections)));
  }

  private List<IoResponse.Rejection> dryRun(ReconcileDecision decision) {
    List<WriteStep.Apply> objects = DryRun.of(decision.plan(), decision.observed());
    IoRequest request = new IoRequest.DryRunApply(resource(decision), objects);
    return objects.isEmpty()
        ? List.of()
        : DryRun.explained(
            decision, requests.call(request, IoResponse.DryRunCompleted.class).rejections());
  }

  /**
   * A closed PDB allows no pod evictions, and some admission policies deny such a PDB. If the
   * planner requests a test, this method sends a closed PDB as a dry run and adds the result to the
   * decision.
   */
  private ReconcileDecision withPdbClosing(ReconcileDecision decision) {
    Optional<WriteStep.Apply> closed = planner.closedPdbToDryRun(decision);
    if (closed.isEmpty()) {
      return decision;
    }
    IoRequest request = new IoRequest.DryRunApply(resource(decision), List.of(closed.get()));
    Optional<Failure> failure =
        requests.call(request, IoResponse.DryRunCompleted.class).rejections().stream()
            .map(IoResponse.Rejection::failure)
            .findFirst();
    return decision.withPdbClosing(PdbClosing.ofDryRun(failure));
  }

  /**
   * Handles the permanent rejections of a dry run. If {@link DryRun#invalidatesPlan} applies, the
   * whole plan is rejected. Otherwise the affected steps stay in the plan and are added to {@link
   * #rejected}, so that they fail without being sent.
   */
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

  // Stage 3: verify.

  /**
   * Before anything irreversible, compares the cached resource versions with an uncached read (ADR
   * 0036).
   *
   * <ul>
   *   <li>If a cached object is outdated, the plan is discarded.
   *   <li>If the read fails and the new status would record something irreversible, such as a data
   *       loss, the reconcile ends as if the status write had failed.
   *   <li>If the read fails in any other case, the steps fail without being sent. Only the steps
   *       that {@link #protectsUnverified} selects can still run.
   * </ul>
   */
  private Progress<ReconcileDecision> verify(ReconcileDecision decision) {
    List<WriteStep> remaining =
        decision.plan().steps().stream().filter(step -> !rejected.containsKey(step)).toList();
    if (!requests.guard().requiresLiveRead(decision.observed(), remaining)
        && !decision.hasIrreversibleState()) {
      return new Progress.Continued<>(decision);
    }
    ObservedResourceVersions cached = ObservedResourceVersions.of(decision.observed());
    StepOutcome confirmation = new StepOutcome.Unchanged();
    switch (requests
        .call(new IoRequest.VerifyVersions(cached), IoResponse.VersionsRead.class)
        .result()) {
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
        if (requests.guard().requiresStatusConfirmation(decision.observed())) {
          confirmation = status.confirm(resource(decision));
        }
      }
    }
    if (!confirmation.succeeded()) {
      runProtectiveSteps(decision);
      return new Progress.Ended<>(retryStatus(resource(decision), confirmation));
    }
    return new Progress.Continued<>(decision);
  }

  // Stage 4: execute.

  private Progress<Execution> execute(ReconcileDecision decision) {
    List<StepOutcome> outcomes = new ArrayList<>();
    Optional<WriteStep> next = decision.plan().next(outcomes);
    while (next.isPresent()) {
      WriteStep step = next.get();
      Failure rejection = rejected.get(step);
      outcomes.add(
          rejection == null
              ? withAdvice(step, run(resource(decision), step))
              : step.effectiveOutcome(new StepOutcome.Failed(rejection)));
      next = decision.plan().next(outcomes);
    }
    return new Progress.Continued<>(new Execution(decision, outcomes));
  }

  private StepOutcome run(ClusterResource resource, WriteStep step) {
    StepOutcome outcome = requests.runStep(resource, step);
    return step.fallback(outcome).map(other -> requests.runStep(resource, other)).orElse(outcome);
  }

  private static StepOutcome withAdvice(WriteStep step, StepOutcome outcome) {
    return NetworkIsolationPolicy.withAdvice(step, Preflight.withAdvice(step, outcome));
  }

  // Stage 5: report.

  /** Records the events, writes the status, and only then removes the force annotations. */
  private ReconcileRunResult report(Execution execution) {
    ClusterResource resource = resource(execution.decision());
    ReconcileResult result = complete(execution);
    completed = Optional.of(result);
    retries = retries.withWrites(result.retries().all());
    for (ClusterEvent event : result.events()) {
      requests.call(new IoRequest.RecordEvent(resource, event), IoResponse.EventRecorded.class);
    }
    statusOutcome = status.commit(resource, result);
    if (statusOutcome.isPresent() && !statusOutcome.get().succeeded()) {
      return retryStatus(resource, statusOutcome.get());
    }
    ReconcileReport summary = summary("");
    Requeue removal = status.removeTokens(resource, result.usedTokens());
    return new ReconcileRunResult(result.requeue().or(removal), summary, memory());
  }

  /**
   * Computes the status and the events. Their advice can depend on whether more pods could be
   * scheduled. That is read only now, because only the status shows that it is needed, and because
   * no step should wait for it.
   */
  private ReconcileResult complete(Execution execution) {
    ReconcileDecision decision = execution.decision();
    ObservedCluster cluster = decision.observed();
    ReconcileResult result =
        planner.complete(decision, execution.outcomes(), requests.now(), cache);
    if (!survey.isOutdated(cluster, requests.now())) {
      return result;
    }
    if (!SchedulingRoomSurvey.isNeededFor(
        result.status().orElse(cluster.status()), cluster.resource())) {
      survey = SchedulingRoomSurvey.NONE;
      return result;
    }

    IoRequest read = new IoRequest.ReadSchedulingRoom(SchedulingRoomSurvey.query(cluster));
    var resources = requests.call(read, IoResponse.SchedulingRoomRead.class).resources();
    survey = survey.after(cluster, resources, requests.now());
    return planner.complete(
        decision.withSchedulingRoom(survey.room()), execution.outcomes(), requests.now(), cache);
  }

  // Reconciles that end without a status.

  /**
   * Ends a reconcile whose input was outdated. A planned step that closes the PDB still runs,
   * because blocking pod evictions is safe with any input.
   */
  private Progress<ReconcileDecision> discard(ReconcileDecision decision, String why) {
    runUnreported(decision, step -> closesPdb(step.step()));
    return end(after(ReconcileTimeouts.OUTDATED_PLAN), why);
  }

  /**
   * Runs the planned steps that protect the cluster and are safe although the status cannot be
   * written. These steps close the PDB or let pods start.
   */
  private void runProtectiveSteps(ReconcileDecision decision) {
    runUnreported(
        decision,
        step ->
            closesPdb(step.step())
                || (protectsUnverified(decision, step) && !needsStatus(step.step())));
  }

  /**
   * Runs the selected steps without reporting their outcomes to the circuit breaker. Only the
   * backoff of each step limits its retries.
   */
  private void runUnreported(ReconcileDecision decision, Predicate<PlannedStep> selected) {
    for (PlannedStep step : decision.plan().planned()) {
      if (selected.test(step) && !retries.delays(step.step(), requests.now())) {
        StepOutcome outcome = requests.runStep(resource(decision), step.step());
        retries = retries.after(new ReconcilePlan.Attempt(step, outcome), requests.now());
      }
    }
  }

  /** Returns whether the step protects the running cluster and may run without an uncached read. */
  private boolean protectsUnverified(ReconcileDecision decision, PlannedStep step) {
    return step.role() == PlannedStep.Role.PROTECTIVE
        && !requests.guard().requiresLiveRead(decision.observed(), List.of(step.step()));
  }

  private static boolean closesPdb(WriteStep step) {
    return step instanceof WriteStep.Apply apply
        && apply.expected().isPresent()
        && PdbManifest.blocksEvictions(apply.manifest());
  }

  /**
   * Returns whether a step is safe only if the status is written too. There are two such steps:
   *
   * <ul>
   *   <li>Opening the PDB, which allows pod evictions. It relies on the status to record that the
   *       cluster is stable.
   *   <li>A fence, which is an annotation that makes a delayed request to delete a pod fail. The
   *       status must record each fence (ADR 0047).
   * </ul>
   */
  private static boolean needsStatus(WriteStep step) {
    return step.target().kind() == ObjectKind.POD_DISRUPTION_BUDGET
        ? !(step instanceof WriteStep.Apply apply && PdbManifest.blocksEvictions(apply.manifest()))
        : step instanceof WriteStep.Annotate annotate && annotate.isFence();
  }

  private ReconcileRunResult retryStatus(ClusterResource resource, StepOutcome outcome) {
    status.notWritten(resource, outcome, planner.maxBackoff(resource));
    return awaitStatus(
        outcome instanceof StepOutcome.Failed
            ? "the status could not be written"
            : "the status write had a conflict");
  }

  /**
   * Ends the reconcile and waits for the next attempt to write the status. A cluster with pods is
   * still reconciled periodically during the wait. The PDB may have to be closed because a
   * migration has started, and no watch event reports a migration.
   */
  private ReconcileRunResult awaitStatus(String why) {
    Requeue due = Requeue.at(status.nextAttempt().dueAt());
    boolean hasPods = planned.filter(decision -> !decision.observed().pods().isEmpty()).isPresent();
    return finish(hasPods ? due.or(after(ReconcileTimeouts.PROTECTION_POLL)) : due, why);
  }

  private <T> Progress<T> end(Requeue requeue, String why) {
    return new Progress.Ended<>(finish(requeue, why));
  }

  private ReconcileRunResult finish(Requeue requeue, String earlyEndReason) {
    return new ReconcileRunResult(requeue, summary(earlyEndReason), memory());
  }

  private ReconcileMemory memory() {
    return new ReconcileMemory(
        requests.guard(),
        status.backingOff(),
        status.usedTokens(),
        spec,
        cache,
        currentRetries(),
        status.unsavedTrial(),
        firstKeyReading,
        migrationReading,
        service,
        survey);
  }

  private ReconcileReport summary(String earlyEndReason) {
    return new ReconcileReport(
        key,
        planned,
        requests.steps(),
        completed,
        statusOutcome,
        earlyEndReason,
        Duration.between(started, requests.now()),
        requests.calls());
  }

  private Requeue after(Duration delay) {
    return Requeue.at(requests.now().plus(delay));
  }

  private WriteRetries currentRetries() {
    return retries.withStatus(status.nextAttempt());
  }

  private static ClusterResource resource(ReconcileDecision decision) {
    return decision.observed().resource();
  }
}
