package io.acko.domain.reconciliation;

import io.acko.domain.breaker.BreakerPolicy;
import io.acko.domain.breaker.InputFingerprint;
import io.acko.domain.breaker.Open;
import io.acko.domain.breaker.Permit;
import io.acko.domain.breaker.Transition;
import io.acko.domain.concern.Situation;
import io.acko.domain.decision.Course;
import io.acko.domain.decision.Decision;
import io.acko.domain.decision.Settlement;
import io.acko.domain.decision.StepOutcome;
import io.acko.domain.disruption.Bookkeeping;
import io.acko.domain.disruption.Delays;
import io.acko.domain.document.Digest;
import io.acko.domain.ledger.Ledger;
import io.acko.domain.live.SettingsInquiry;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.NodeAddress;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.TemplateUse;
import io.acko.domain.reconciliation.PipelineStage.Mode;
import io.acko.domain.template.TemplateSnapshot;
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
public final class Reconciliation {
  private final String operatorVersion;
  private final BreakerPolicy operatorPolicy;
  private final Delays delays;
  private final Settling settling;

  /** Creates a reconciler with the default delays. */
  public Reconciliation(String operatorVersion, BreakerPolicy operatorPolicy) {
    this(operatorVersion, operatorPolicy, Delays.DEFAULT);
  }

  /**
   * @param operatorVersion part of the input: a new version deserves another try
   * @param operatorPolicy the breaker's numbers where a spec gives none
   */
  public Reconciliation(String operatorVersion, BreakerPolicy operatorPolicy, Delays delays) {
    this.delays = delays;
    this.operatorVersion = operatorVersion;
    this.operatorPolicy = operatorPolicy;
    this.settling = new Settling(operatorVersion, operatorPolicy, delays);
  }

  /**
   * The servers to ask before deciding; none while the resource goes, or while the breaker is open
   * and no pod waits for the operator's word.
   */
  public List<NodeAddress> inquiry(ObservedCluster observed, Instant now) {
    ClusterResource resource = observed.resource();
    boolean openAndRefused =
        resource.status().breaker().state() instanceof Open
            && (resource.spec().paused() || permit(resource, now) instanceof Permit.Refuse);
    boolean unasked =
        openAndRefused && observed.pods().stream().noneMatch(ObservedPod::waitsForGate);
    return resource.deleting() || unasked ? List.of() : observed.servers();
  }

  /** What to read of running servers' settings before deciding: nothing unless some change. */
  public Optional<SettingsInquiry> settingsInquiry(ObservedCluster observed) {
    return SettingsInquiry.of(observed);
  }

  /** Selects the cluster's mode, evaluates the policies that run in it and returns the plan. */
  public Decision decide(ObservedCluster observed, Instant now) {
    ClusterResource resource = observed.resource();
    Situation situation = new Situation(observed, now, delays);
    Transition unchanged = new Transition(resource.status().breaker(), List.of());
    if (resource.deleting()) {
      PolicyResults results = evaluate(Mode.DELETING, situation);
      return decision(situation, new Course.Deleting(results.waits()), results, unchanged);
    }
    if (resource.spec().paused()) {
      return decision(situation, new Course.Paused(), evaluate(Mode.PAUSED, situation), unchanged);
    }
    Permit permit = permit(resource, now);
    if (permit instanceof Permit.Refuse(Transition transition, Instant until)) {
      // The nodes were queried only for the readiness gates, so the status must not use the
      // answers.
      Situation withoutNodes =
          new Situation(observed.withNodes(Collections.emptySortedMap()), now, delays);
      return decision(
          withoutNodes,
          new Course.Refused(until),
          evaluate(Mode.BREAKER_OPEN, situation),
          transition);
    }
    PolicyResults results =
        evaluate(situation.isAsleep() ? Mode.HIBERNATED : Mode.ACTIVE, situation);
    Course course =
        results
            .failure()
            .<Course>map(Course.Rejected::new)
            .orElseGet(() -> new Course.Pursued(results.waits()));
    return decision(situation, course, results, permit.transition());
  }

  /** Derives the status, the events and the next reconcile from the outcomes of the steps. */
  public Settlement settle(Decision decision, List<StepOutcome> outcomes, Instant now) {
    return settling.settle(decision, outcomes, now);
  }

  private static PolicyResults evaluate(Mode mode, Situation situation) {
    return PolicyResults.evaluate(ReconcilePipeline.STAGES, mode, situation);
  }

  private static Decision decision(
      Situation situation, Course course, PolicyResults results, Transition breaker) {
    ObservedCluster observed = situation.observed();
    Ledger current = Bookkeeping.withoutIdleWord(situation.ledger(), observed);
    Ledger always = results.stateAlways().orElse(current);
    return new Decision(
        observed,
        course,
        results.plan(),
        breaker.next(),
        breaker.events(),
        Bookkeeping.withWhatIsGivenUp(always, observed),
        Bookkeeping.withWhatIsGivenUp(results.stateOnSuccess().orElse(always), observed),
        situation.judged().warnings(),
        situation.now());
  }

  private Permit permit(ClusterResource resource, Instant now) {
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
  private static String references(TemplateUse template) {
    return switch (template) {
      case TemplateUse.None _ -> "";
      case TemplateUse.Applied(TemplateSnapshot copy) -> copy.name() + ' ' + Digest.of(copy.spec());
      case TemplateUse.Awaited(String name, var _) -> name + " awaited";
    };
  }

  static BreakerPolicy policy(ClusterResource resource, BreakerPolicy operatorPolicy) {
    return resource.spec().circuitBreaker().over(operatorPolicy);
  }
}
