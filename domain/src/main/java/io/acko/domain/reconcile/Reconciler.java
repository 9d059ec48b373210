package io.acko.domain.reconcile;

import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.breaker.CircuitBreakerTransition;
import io.acko.domain.breaker.InputFingerprint;
import io.acko.domain.breaker.Open;
import io.acko.domain.breaker.ReconcilePermit;
import io.acko.domain.disruption.DisruptionStateTracker;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.TemplateResolution;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.reconcile.PipelineStage.Mode;
import io.acko.domain.spec.TemplateSnapshot;
import io.acko.domain.state.dynamicconfig.GetConfigQuery;
import io.acko.domain.status.OperatorState;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A pass as two pure functions.
 *
 * <p>{@link #decide} says what to write, {@link #settle} what that came to. Between them only the
 * steps run, so a whole pass can be printed, replayed and simulated.
 */
public final class Reconciler {
  private final String operatorVersion;
  private final CircuitBreakerConfig operatorPolicy;
  private final ReconcileDelays delays;
  private final OutcomeEvaluator settling;

  /** Creates a reconciler with the default delays. */
  public Reconciler(String operatorVersion, CircuitBreakerConfig operatorPolicy) {
    this(operatorVersion, operatorPolicy, ReconcileDelays.DEFAULT);
  }

  /**
   * @param operatorVersion part of the input: a new version deserves another try
   * @param operatorPolicy the breaker's numbers where a spec gives none
   */
  public Reconciler(
      String operatorVersion, CircuitBreakerConfig operatorPolicy, ReconcileDelays delays) {
    this.delays = delays;
    this.operatorVersion = operatorVersion;
    this.operatorPolicy = operatorPolicy;
    this.settling = new OutcomeEvaluator(operatorVersion, operatorPolicy, delays);
  }

  /**
   * The servers to ask before deciding; none while the resource goes, or while the breaker is open
   * and no pod waits for the operator's word.
   */
  public List<AerospikeEndpoint> inquiry(ObservedCluster observed, Instant now) {
    ClusterResource resource = observed.resource();
    boolean openAndRefused =
        resource.status().breaker().state() instanceof Open
            && (resource.spec().paused() || permit(resource, now) instanceof ReconcilePermit.Deny);
    boolean unasked =
        openAndRefused && observed.pods().stream().noneMatch(ObservedPod::waitsForGate);
    return resource.deleting() || unasked ? List.of() : observed.servers();
  }

  /** What to read of running servers' settings before deciding: nothing unless some change. */
  public Optional<GetConfigQuery> settingsInquiry(ObservedCluster observed) {
    return GetConfigQuery.of(observed);
  }

  /** Selects the cluster's mode, evaluates the policies that run in it and returns the plan. */
  public ReconcileDecision decide(ObservedCluster observed, Instant now) {
    ClusterResource resource = observed.resource();
    ReconcileContext situation = new ReconcileContext(observed, now, delays);
    CircuitBreakerTransition unchanged =
        new CircuitBreakerTransition(resource.status().breaker(), List.of());
    if (resource.deleting()) {
      PolicyResults results = evaluate(Mode.DELETING, situation);
      return decision(situation, new ReconcileMode.Deleting(results.waits()), results, unchanged);
    }
    if (resource.spec().paused()) {
      return decision(
          situation, new ReconcileMode.Paused(), evaluate(Mode.PAUSED, situation), unchanged);
    }
    ReconcilePermit permit = permit(resource, now);
    if (permit
        instanceof ReconcilePermit.Deny(CircuitBreakerTransition transition, Instant until)) {
      // The nodes were queried only for the readiness gates, so the status must not use the
      // answers.
      ReconcileContext withoutNodes =
          new ReconcileContext(observed.withNodes(Collections.emptySortedMap()), now, delays);
      return decision(
          withoutNodes,
          new ReconcileMode.BreakerBlocked(until),
          evaluate(Mode.BREAKER_OPEN, situation),
          transition);
    }
    PolicyResults results =
        evaluate(situation.isAsleep() ? Mode.HIBERNATED : Mode.ACTIVE, situation);
    ReconcileMode course =
        results
            .failure()
            .<ReconcileMode>map(ReconcileMode.Invalid::new)
            .orElseGet(() -> new ReconcileMode.Active(results.waits()));
    return decision(situation, course, results, permit.transition());
  }

  /** Derives the status, the events and the next reconcile from the outcomes of the steps. */
  public ReconcileResult settle(
      ReconcileDecision decision, List<StepOutcome> outcomes, Instant now) {
    return settling.settle(decision, outcomes, now);
  }

  private static PolicyResults evaluate(Mode mode, ReconcileContext situation) {
    return PolicyResults.evaluate(ReconcilePipeline.STAGES, mode, situation);
  }

  private static ReconcileDecision decision(
      ReconcileContext situation,
      ReconcileMode course,
      PolicyResults results,
      CircuitBreakerTransition breaker) {
    ObservedCluster observed = situation.observed();
    OperatorState current = DisruptionStateTracker.withoutIdleWord(situation.ledger(), observed);
    OperatorState always = results.stateAlways().orElse(current);
    return new ReconcileDecision(
        observed,
        course,
        results.plan(),
        breaker.next(),
        breaker.events(),
        DisruptionStateTracker.withWhatIsGivenUp(always, observed),
        DisruptionStateTracker.withWhatIsGivenUp(results.stateOnSuccess().orElse(always), observed),
        situation.judged().warnings(),
        situation.now());
  }

  private ReconcilePermit permit(ClusterResource resource, Instant now) {
    return resource
        .status()
        .breaker()
        .permit(
            InputFingerprint.of(
                resource.uid().text(),
                resource.generation(),
                references(resource.template()),
                operatorVersion),
            resource.retryToken(),
            now,
            policy(resource, operatorPolicy));
  }

  /** What the spec refers to, as far as a change of it deserves another try. */
  private static String references(TemplateResolution template) {
    return switch (template) {
      case TemplateResolution.None _ -> "";
      case TemplateResolution.Applied(TemplateSnapshot copy) ->
          copy.name() + ' ' + JsonDigest.of(copy.spec());
      case TemplateResolution.Unavailable(String name, var _) -> name + " awaited";
    };
  }

  static CircuitBreakerConfig policy(
      ClusterResource resource, CircuitBreakerConfig operatorPolicy) {
    return resource.spec().circuitBreaker().over(operatorPolicy);
  }
}
