package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.operator.OperatorClock;
import io.acko.application.reconcile.PortRequest;
import io.acko.application.reconcile.PortResponse;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.breaker.Open;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;
import java.util.Map;
import java.util.TreeMap;

/**
 * A spec that can never work opens the breaker on its first attempt, and while the breaker is open
 * nothing is written and no server is asked, but for a pod that waits for its readiness gate and
 * the finalizer of a protection.
 */
public final class PermanentFailureOracle implements Oracle {
  private final OperatorClock clock;
  private final OracleViolations findings;
  private final ReconcileObservations views;
  private final Map<String, Integer> attempts = new TreeMap<>();

  /** A trial that was due stays one, if the clock is set back in its midst. */
  private int settingsAtBeginning;

  public PermanentFailureOracle(
      OperatorClock clock, ReconcileObservations views, OracleViolations findings) {
    this.clock = clock;
    this.views = views;
    this.findings = findings;
  }

  @Override
  public void passBegan(ClusterKey key) {
    settingsAtBeginning = clock.settings();
  }

  @Override
  public void answered(ClusterKey key, PortRequest call, PortResponse answer) {
    boolean shut =
        views
            .of(key)
            .filter(resource -> views.isShut(resource, clock.now()) && !wantsOtherValues(resource))
            .isPresent();
    if (shut
        && clock.settings() == settingsAtBeginning
        && reachesOut(call)
        && !isForAGate(key, call)
        && !protects(call)) {
      findings.report(this, "while open: " + call);
    }
    if (call instanceof PortRequest.Publish publish
        && answer instanceof PortResponse.Ran(StepOutcome.Done _)
        && isHopeless(publish.resource())) {
      published(publish);
    }
  }

  @Override
  public void passEnded(ClusterKey key, ReconcileRunResult end) {
    end.finish()
        .report()
        .decision()
        .filter(decision -> decision.course() instanceof ReconcileMode.Invalid)
        .ifPresent(
            decision -> {
              ClusterResource resource = decision.observed().resource();
              if (views.isShut(resource, decision.at()) && !wantsOtherValues(resource)) {
                findings.report(
                    this, "tried again while open, generation " + resource.generation());
              }
            });
  }

  private void published(PortRequest.Publish publish) {
    if (publish.status().breaker().state() instanceof Open) {
      return;
    }
    String input = publish.resource().uid().text() + '/' + publish.resource().generation();
    findings.report(
        this,
        "attempt "
            + attempts.merge(input, 1, Integer::sum)
            + " at a hopeless spec left the breaker "
            + publish.status().breaker().state());
  }

  /** Another copy of the template may change the input. */
  private static boolean wantsOtherValues(ClusterResource resource) {
    return resource.annotations().containsKey(TemplateResolver.RESYNC);
  }

  private static boolean isHopeless(ClusterResource resource) {
    return resource.spec().document().at("aerospikeConfig", "xdr").isPresent()
        && !resource.spec().paused()
        && !resource.deleting();
  }

  /**
   * A pod that came back waits for a word that is about it alone, whatever is wrong with the spec.
   */
  private boolean isForAGate(ClusterKey key, PortRequest call) {
    boolean waits =
        views
            .view(key)
            .filter(view -> view.pods().stream().anyMatch(ObservedPod::waitsForGate))
            .isPresent();
    return waits
        && (call instanceof PortRequest.Probe
            || (call instanceof PortRequest.Write write
                && write.step() instanceof Step.SetReadinessGate));
  }

  private static boolean protects(PortRequest call) {
    return call
            instanceof
            PortRequest.Write(
                var owner,
                Step.PatchMetadata(var _, MetadataPatch.AddFinalizer _, var _))
        && owner.lifecycle().isProtected();
  }

  private static boolean reachesOut(PortRequest call) {
    return switch (call) {
      case PortRequest.Write _,
          PortRequest.Rehearse _,
          PortRequest.Instruct _,
          PortRequest.Probe _ ->
          true;
      case PortRequest.Consult _, PortRequest.Recheck _ -> true;
      case PortRequest.Observe _, PortRequest.Tell _, PortRequest.Publish _, PortRequest.Finish _ ->
          false;
    };
  }
}
