package io.acko.domain.reconcile;

import io.acko.domain.api.Provisional;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.breaker.CircuitBreakerDecision;
import io.acko.domain.breaker.CircuitBreakerTransition;
import io.acko.domain.breaker.ReconcileInputHash;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.failure.Failure;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.manifest.AgentPort;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.SuccessorQuery;
import io.acko.domain.observation.TemplateResolution;
import io.acko.domain.plan.PdbClosing;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteRetries;
import io.acko.domain.plan.WriteRetry;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ComputationCache;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.lifecycle.DeletionPolicy;
import io.acko.domain.policy.preflight.SuccessorCheck;
import io.acko.domain.reconcile.ReconcilePipeline.Mode;
import io.acko.domain.spec.TemplateSnapshot;
import io.acko.domain.state.dynamicconfig.GetConfigQuery;
import io.acko.domain.state.topology.HibernatedSpec;
import io.acko.domain.state.topology.PodFailures;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reconciles a cluster in two pure functions.
 *
 * <p>{@link #plan} plans the writes, and {@link #complete} evaluates their outcomes. The caller
 * runs the steps in between, so a reconcile can be previewed, replayed and simulated.
 */
@Provisional(only = {"new", "plan"})
public final class ReconcilePlanner {
  private final String operatorVersion;
  private final CircuitBreakerConfig defaultConfig;
  private final ReconcileDelays delays;
  private final OutcomeEvaluator outcomeEvaluator;

  /** Creates a planner with the default delays. */
  public ReconcilePlanner(String operatorVersion, CircuitBreakerConfig defaultConfig) {
    this(operatorVersion, defaultConfig, ReconcileDelays.DEFAULT);
  }

  /**
   * Creates a planner.
   *
   * @param operatorVersion the version of this operator. When it changes, an open circuit breaker
   *     is reset
   * @param defaultConfig the circuit breaker settings that apply unless the spec overrides them
   */
  public ReconcilePlanner(
      String operatorVersion, CircuitBreakerConfig defaultConfig, ReconcileDelays delays) {
    this.delays = delays;
    this.operatorVersion = operatorVersion;
    this.defaultConfig = defaultConfig;
    this.outcomeEvaluator = new OutcomeEvaluator(operatorVersion, defaultConfig, delays);
  }

  /**
   * Returns the Aerospike nodes to query before planning. There are none once deletion proceeds.
   */
  public List<AerospikeEndpoint> nodesToQuery(ObservedCluster observed) {
    return nodesMatter(observed) ? observed.queriedServers() : List.of();
  }

  /** Returns the agents whose states to read before planning. */
  public List<AerospikeEndpoint> agentsToQuery(ObservedCluster observed) {
    return nodesMatter(observed) ? AgentPort.toQuery(observed) : List.of();
  }

  private static boolean nodesMatter(ObservedCluster observed) {
    return !observed.resource().deleting() || DeletionPolicy.keepsRunning(observed);
  }

  /** Returns the runtime configuration to read before planning; empty without a dynamic change. */
  public Optional<GetConfigQuery> runtimeConfigQuery(ObservedCluster observed, Instant now) {
    return GetConfigQuery.of(HibernatedSpec.inEffect(observed, now));
  }

  /**
   * Returns the longest time that the cluster may take to notice the end of a transient failure.
   */
  public Duration maxBackoff(ClusterResource resource) {
    return breakerConfig(resource, defaultConfig).backoff().cap();
  }

  /** Selects the cluster's mode, evaluates the policies that run in it and returns the plan. */
  public ReconcileDecision plan(ObservedCluster observed, Instant now) {
    return plan(observed, now, new ComputationCache(), WriteRetries.NONE);
  }

  /**
   * Like {@link #plan(ObservedCluster, Instant)}, but uses what earlier reconciles of the cluster
   * have kept in memory.
   *
   * @param cache results to reuse; new ones are added to it
   * @param earlier the writes that the previous reconcile left backing off
   */
  public ReconcileDecision plan(
      ObservedCluster stored, Instant now, ComputationCache cache, WriteRetries earlier) {
    ObservedCluster observed = HibernatedSpec.inEffect(stored, now);
    ClusterResource resource = observed.resource();
    ReconcileInputHash input = input(resource, operatorVersion);
    WriteRetries retries = earlier.applicableTo(resource, input);
    ReconcileContext context = new ReconcileContext(observed, now, delays, cache);
    CircuitBreakerTransition unchanged = CircuitBreakerTransition.to(resource.status().breaker());
    if (resource.deleting()) {
      PlanBuilder results = evaluate(Mode.DELETING, context, context, retries);
      ReconcileMode mode = new ReconcileMode.Deleting(results.waits());
      return DeletionPolicy.keepsRunning(observed)
          ? suspend(mode, context, unchanged, retries)
          : decision(context, context, mode, results, unchanged);
    }
    if (resource.spec().paused()) {
      return suspend(new ReconcileMode.Paused(), context, unchanged, retries);
    }
    CircuitBreakerDecision permit = withTrialAfterRecovery(permit(resource, now), observed);
    if (permit
            instanceof
            CircuitBreakerDecision.Deny(CircuitBreakerTransition transition, Instant until)
        && !backsOffSingleWrites(transition.next(), retries, now)) {
      return suspend(new ReconcileMode.BreakerBlocked(until), context, transition, retries);
    }
    Mode phases = context.isHibernating() ? Mode.HIBERNATED : Mode.ACTIVE;
    ReconcileContext inEffect =
        ReconcilePipeline.acceptsSpec(context) ? context : context.withLastValidSpec();
    PlanBuilder results = evaluate(phases, context, inEffect, retries);
    ReconcileMode mode =
        results
            .failure()
            .<ReconcileMode>map(ReconcileMode.Invalid::new)
            .orElseGet(() -> new ReconcileMode.Active(results.waits()));
    return decision(context, inEffect, mode, results, permit.transition());
  }

  /**
   * Returns the query that checks whether the pods to be restarted could start again. If there is a
   * query, the caller must add its answer to the observation and plan again before it runs any
   * step.
   */
  public Optional<SuccessorQuery> successorQuery(ReconcileDecision decision) {
    return SuccessorCheck.query(decision);
  }

  /**
   * Returns a plan that only protects the pods. It replaces a plan that the API server rejected in
   * a dry run.
   */
  public ReconcileDecision reject(
      ReconcileDecision decision, Failure failure, ComputationCache cache) {
    return suspend(
        new ReconcileMode.Invalid(failure),
        new ReconcileContext(decision.observed(), decision.at(), delays, cache),
        new CircuitBreakerTransition(decision.breaker(), decision.events()),
        decision.retries());
  }

  /**
   * Plans a reconcile that does not apply the current spec. It protects the running cluster with
   * the last valid spec, and also repairs the cluster unless it is paused or being deleted.
   */
  private static ReconcileDecision suspend(
      ReconcileMode mode,
      ReconcileContext context,
      CircuitBreakerTransition breaker,
      WriteRetries retries) {
    ReconcileContext inEffect = context.withLastValidSpec();
    boolean isLeftAlone = context.spec().paused() || context.resource().deleting();
    Mode phases = isLeftAlone ? Mode.SUSPENDED : Mode.BLOCKED;
    return decision(context, inEffect, mode, evaluate(phases, context, inEffect, retries), breaker);
  }

  /**
   * Returns a write of the closed PDB, which is a PDB that allows no evictions. The caller sends it
   * as a dry run, to find out whether an admission policy denies such a PDB. The result is empty if
   * this reconcile needs no such test.
   */
  public Optional<WriteStep.Apply> closedPdbToDryRun(ReconcileDecision decision) {
    return PdbClosingCheck.dryRun(decision);
  }

  /** Derives the status, the events and the next reconcile from the outcomes of the steps. */
  public ReconcileResult complete(
      ReconcileDecision decision, List<StepOutcome> outcomes, Instant now) {
    return complete(decision, outcomes, now, new ComputationCache());
  }

  /** Completes a reconcile with the cache that its plan used. */
  public ReconcileResult complete(
      ReconcileDecision decision, List<StepOutcome> outcomes, Instant now, ComputationCache cache) {
    return outcomeEvaluator.evaluate(
        decision, StepOutcomes.explained(decision, outcomes), now, cache);
  }

  /**
   * Returns whether only the failed writes wait during the breaker's backoff, while the rest of the
   * spec is applied. The result is false after an operator restart, because the operator no longer
   * knows which writes failed. It is also false after the clock was set back.
   */
  private static boolean backsOffSingleWrites(
      CircuitBreaker breaker, WriteRetries retries, Instant now) {
    List<WriteRetry> counted = retries.all().stream().filter(WriteRetry::isCounted).toList();
    return breaker.state() instanceof BreakerClosedState
        && !counted.isEmpty()
        && counted.stream().noneMatch(retry -> now.isBefore(retry.backoff().since()));
  }

  private static PlanBuilder evaluate(
      Mode mode, ReconcileContext context, ReconcileContext inEffect, WriteRetries retries) {
    return ReconcilePipeline.evaluate(mode, new PlanBuilder(context, inEffect, retries));
  }

  private static ReconcileDecision decision(
      ReconcileContext context,
      ReconcileContext inEffect,
      ReconcileMode mode,
      PlanBuilder results,
      CircuitBreakerTransition breaker) {
    ObservedCluster observed = context.observed();
    // This state is stored even if a step fails. If no policy provides a state, a disruption that
    // is recorded but has not started is cancelled.
    PersistedOperatorState always =
        results.stateAlways().orElseGet(inEffect::withRecordedCancelled);
    return new ReconcileDecision(
        observed,
        mode,
        mode instanceof ReconcileMode.Active
            && !inEffect.specUnverified()
            && inEffect.spec().equals(context.spec()),
        results.plan(),
        results.retries(),
        breaker.next(),
        breaker.events(),
        always,
        results.stateOnSuccess().orElse(always),
        context.validation().warnings(),
        context.now(),
        new PdbClosing.Unknown());
  }

  private CircuitBreakerDecision permit(ClusterResource resource, Instant now) {
    ReconcileInputHash input = input(resource, operatorVersion);
    return resource
        .status()
        .breaker()
        .afterUpgrade(input(resource, resource.status().operatorVersion()), input, now)
        .permit(input, resource.retryToken(), now, breakerConfig(resource, defaultConfig));
  }

  private static ReconcileInputHash input(ClusterResource resource, String version) {
    return ReconcileInputHash.of(
        resource.uid().text(), resource.generation(), references(resource.template()), version);
  }

  /**
   * Lets an open breaker retry at once if the server whose failure opened it has started after all.
   * That can happen because the kubelet keeps restarting the container.
   */
  private static CircuitBreakerDecision withTrialAfterRecovery(
      CircuitBreakerDecision permit, ObservedCluster observed) {
    CircuitBreaker breaker = permit.transition().next();
    return breaker.state() instanceof BreakerOpenState open && PodFailures.hasRecovered(observed)
        ? open.trial(breaker)
        : permit;
  }

  /** Identifies the referenced template, so that a template change resets the circuit breaker. */
  private static String references(TemplateResolution template) {
    return switch (template) {
      case TemplateResolution.None _ -> "";
      case TemplateResolution.Applied(TemplateSnapshot snapshot) ->
          snapshot.name() + ' ' + JsonDigest.of(snapshot.spec());
      case TemplateResolution.Unavailable(String name, var _) -> name + " awaited";
    };
  }

  static CircuitBreakerConfig breakerConfig(
      ClusterResource resource, CircuitBreakerConfig defaultConfig) {
    return resource.spec().circuitBreaker().applyTo(defaultConfig);
  }
}
