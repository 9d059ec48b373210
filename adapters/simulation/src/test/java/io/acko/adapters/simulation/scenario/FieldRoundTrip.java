package io.acko.adapters.simulation.scenario;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.scenario.driver.FieldVariation;
import io.acko.adapters.simulation.scenario.driver.InitialSpec;
import io.acko.domain.breaker.BreakerOpenCause;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Changes one field of a stable cluster and reverts it, with all oracles enabled. */
final class FieldRoundTrip {
  private static final Duration AT_LEAST = Duration.ofMinutes(1);
  private static final Duration STABLE = Duration.ofMinutes(2);
  private static final Duration TIMEOUT = Duration.ofMinutes(45);
  private static final int TRACE_KEPT = 200;
  private static final String OVERRIDES = "spec.overrides";
  private static final String IRREVERSIBLE_RULE = "claim-size-reduced";

  private static final Set<ClusterPhase> UP_TO_DATE =
      EnumSet.of(ClusterPhase.COMPLETED, ClusterPhase.HIBERNATED);

  private final FieldVariation variation;
  private final InitialSpec initialSpec;
  private final SimulationEnvironment env;
  private final OracleSet oracles;
  private final ResourceFixtures fixtures;
  private final List<String> problems = new ArrayList<>();

  record Result(
      FieldVariation variation,
      ObservedEffect effect,
      AdmissionResults admission,
      List<String> problems) {
    Result {
      problems = List.copyOf(problems);
    }
  }

  private FieldRoundTrip(FieldVariation variation) {
    this.variation = variation;
    this.initialSpec = variation.initialSpec();
    this.env = new SimulationEnvironment(new Seed(7), TRACE_KEPT);
    this.oracles = new OracleSet(env);
    this.fixtures = new ResourceFixtures(env);
  }

  static Result of(FieldVariation variation) {
    return new FieldRoundTrip(variation).run();
  }

  private Result run() {
    fixtures.begin(initialSpec);
    env.operator().start();
    if (!stabilizes()) {
      problems.add("the initial cluster did not become stable: " + status().phaseReason());
    }
    List<String> before = ClusterSnapshot.of(env);
    ChangeEffectRecorder there = new ChangeEffectRecorder(env);
    AdmissionResults admission = AdmissionResults.of(variation);
    List<String> claims = requests();
    change();
    ObservedEffect seen = seen(there, stabilizes(), admission);
    if (variation.irreversible()) {
      stay(claims);
    } else {
      revert();
      requireLike(before, "after the revert");
    }
    oracles.ended();
    oracles.violations().all().stream().map(Object::toString).distinct().forEach(problems::add);
    return new Result(variation, seen, admission, problems);
  }

  private boolean isOfTemplate() {
    return variation.leaf().kind() == CustomResourceDefinitions.TEMPLATES;
  }

  private void change() {
    fixtures.put(
        variation.applyTo(
            isOfTemplate() ? initialSpec.template().orElseThrow() : initialSpec.cluster()));
    resync();
  }

  private void revert() {
    fixtures.put(isOfTemplate() ? initialSpec.template().orElseThrow() : initialSpec.cluster());
    resync();
  }

  private void requireLike(List<String> before, String where) {
    if (!stabilizes()) {
      problems.add("did not converge " + where + ": " + status().phaseReason());
    }
    List<String> after = ClusterSnapshot.of(env);
    if (!after.equals(before)) {
      problems.add("different state " + where + ": " + ClusterSnapshot.difference(before, after));
    }
  }

  /** Checks an irreversible change: the revert causes only a warning, and can be undone. */
  private void stay(List<String> claims) {
    if (requests().equals(claims)) {
      problems.add("no PVC was resized: " + claims);
    }
    List<String> there = ClusterSnapshot.of(env);
    ChangeEffectRecorder duringRevert = new ChangeEffectRecorder(env);
    revert();
    if (!stabilizes() || duringRevert.effect() != ObservedEffect.NOTHING) {
      problems.add(
          "the revert had an effect: " + duringRevert.effect() + ", " + status().phaseReason());
    }
    if (!isOfTemplate() && !AdmissionResults.ofRevert(variation).warns(IRREVERSIBLE_RULE)) {
      problems.add("the webhook does not warn of the revert");
    }
    change();
    requireLike(there, "after reapplying the change");
  }

  private List<String> requests() {
    return env.kubernetes().store().list(Kinds.PVC).stream()
        .map(one -> one.key() + " " + one.spec().at("resources", "requests", "storage"))
        .toList();
  }

  /** A template change applies only after a resync. */
  private void resync() {
    if (!isOfTemplate()) {
      return;
    }
    ChangeEffectRecorder beforeResync = new ChangeEffectRecorder(env);
    env.engine().run(STABLE);
    if (beforeResync.effect().compareTo(ObservedEffect.STATUS) < 0) {
      problems.add("the template was applied without a resync: " + beforeResync.effect());
    }
    fixtures.annotate(TemplateResolver.RESYNC, "true");
  }

  /** Waits for the cluster to become stable. Returns whether it reached the desired state. */
  private boolean stabilizes() {
    env.engine().run(AT_LEAST);
    boolean complete = env.engine().runUntil(this::isComplete, TIMEOUT);
    if (complete) {
      oracles.convergence().requireWithin(Duration.ofMinutes(1));
      oracles.requireRuntimeConfig(env);
    }
    env.engine().run(STABLE);
    oracles.idempotence().setIdle(complete);
    env.engine().run(STABLE);
    oracles.idempotence().setIdle(false);
    return complete;
  }

  private boolean isComplete() {
    return status().phase().filter(UP_TO_DATE::contains).isPresent()
        && env.user()
            .cluster()
            .filter(one -> one.clusterStatus().observedGeneration() == one.generation())
            .filter(one -> one.annotation(TemplateResolver.RESYNC).isEmpty())
            .isPresent();
  }

  private ClusterStatus status() {
    return env.user().cluster().map(cluster -> cluster.clusterStatus()).orElse(ClusterStatus.NONE);
  }

  private ObservedEffect seen(
      ChangeEffectRecorder there, boolean complete, AdmissionResults admission) {
    if (status().breaker().state() instanceof BreakerOpenState open) {
      return denied(open, admission);
    }
    if (!admission.denials().isEmpty()) {
      problems.add("rejected by the webhook but accepted by the operator: " + admission.denials());
    }
    if (!complete && !status().phase().equals(Optional.of(ClusterPhase.PAUSED))) {
      return ObservedEffect.BLOCKED;
    }
    ObservedEffect seen = there.effect();
    return seen == ObservedEffect.NOTHING && mayShowLater() && LifecycleScenario.differs(variation)
        ? ObservedEffect.LATER
        : seen;
  }

  /**
   * Whether a delayed effect is possible. Not testable for templates, whose snapshot changes the
   * backoff jitter and thus the trace.
   */
  private boolean mayShowLater() {
    return !isOfTemplate()
        && DocumentedEffects.ofLeaf(variation.leaf()).stream()
            .anyMatch(one -> one == ObservedEffect.LATER || one == ObservedEffect.NOTHING);
  }

  private ObservedEffect denied(BreakerOpenState open, AdmissionResults admission) {
    boolean reported = isOfTemplate() && open.message().contains("template");
    if (open.cause() != BreakerOpenCause.PERMANENT_ERROR) {
      problems.add("unexpected breaker cause: " + open.cause());
    } else if (admission.denials().isEmpty() && !reported) {
      problems.add("accepted by the webhook but rejected by the operator: " + open.message());
    } else if (admission.denials().stream().noneMatch(this::isAboutIt) && !reported) {
      problems.add("no error names the field: " + admission.denials());
    }
    return ObservedEffect.REJECTED;
  }

  /** Whether the error names the field, a parent, or the overrides. */
  private boolean isAboutIt(ValidationFinding rejection) {
    return variation.edits().stream()
        .anyMatch(
            put ->
                put.path().startsWith(rejection.path())
                    || rejection.path().startsWith(put.path())
                    || (put.path().startsWith(OVERRIDES)
                        && rejection.message().contains(OVERRIDES)));
  }
}
