package io.acko.adapters.simulation.scenario;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.scenario.driver.FieldVariation;
import io.acko.adapters.simulation.scenario.driver.InitialSpec;
import io.acko.domain.breaker.Open;
import io.acko.domain.breaker.OpenCause;
import io.acko.domain.failure.Finding;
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
final class Walk {
  private static final Duration AT_LEAST = Duration.ofMinutes(1);
  private static final Duration CALM = Duration.ofMinutes(2);
  private static final Duration TIMEOUT = Duration.ofMinutes(45);
  private static final int TRACE_KEPT = 200;
  private static final String OVERRIDES = "spec.overrides";
  private static final String NO_WAY_BACK = "claim-changed";

  private static final Set<ClusterPhase> AS_WANTED =
      EnumSet.of(ClusterPhase.COMPLETED, ClusterPhase.HIBERNATED);

  private final FieldVariation variation;
  private final InitialSpec initialSpec;
  private final SimulationEnvironment env;
  private final OracleSet oracles;
  private final ResourceFixtures fixtures;
  private final List<String> problems = new ArrayList<>();

  record Walked(FieldVariation variation, Seen seen, Verdicts verdicts, List<String> problems) {
    Walked {
      problems = List.copyOf(problems);
    }
  }

  private Walk(FieldVariation variation) {
    this.variation = variation;
    this.initialSpec = variation.scene();
    this.env = new SimulationEnvironment(new Seed(7), TRACE_KEPT);
    this.oracles = new OracleSet(env);
    this.fixtures = new ResourceFixtures(env);
  }

  static Walked of(FieldVariation variation) {
    return new Walk(variation).walk();
  }

  private Walked walk() {
    fixtures.begin(initialSpec);
    env.operator().start();
    if (!stabilizes()) {
      problems.add("the initial cluster did not become stable: " + status().phaseReason());
    }
    List<String> before = Likeness.of(env);
    Footprint there = new Footprint(env);
    Verdicts admission = Verdicts.of(variation);
    List<String> claims = requests();
    change();
    Seen seen = seen(there, stabilizes(), admission);
    if (variation.stays()) {
      stay(claims);
    } else {
      back();
      requireLike(before, "after the revert");
    }
    oracles.ended();
    oracles.findings().all().stream().map(Object::toString).distinct().forEach(problems::add);
    return new Walked(variation, seen, admission, problems);
  }

  private boolean isOfTemplate() {
    return variation.leaf().kind() == CustomResourceDefinitions.TEMPLATES;
  }

  private void change() {
    fixtures.put(
        variation.in(
            isOfTemplate() ? initialSpec.template().orElseThrow() : initialSpec.cluster()));
    resync();
  }

  private void back() {
    fixtures.put(isOfTemplate() ? initialSpec.template().orElseThrow() : initialSpec.cluster());
    resync();
  }

  private void requireLike(List<String> before, String where) {
    if (!stabilizes()) {
      problems.add("did not converge " + where + ": " + status().phaseReason());
    }
    List<String> after = Likeness.of(env);
    if (!after.equals(before)) {
      problems.add("different state " + where + ": " + Likeness.difference(before, after));
    }
  }

  /** Checks an irreversible change: the revert is rejected, restarts no pod, and can be undone. */
  private void stay(List<String> claims) {
    if (requests().equals(claims)) {
      problems.add("no PVC was resized: " + claims);
    }
    List<String> there = Likeness.of(env);
    Footprint onTheWayBack = new Footprint(env);
    back();
    env.world().run(CALM);
    boolean rejected =
        status().breaker().state() instanceof Open open
            && open.cause() == OpenCause.PERMANENT_ERROR
            && open.message().contains(NO_WAY_BACK);
    if (!rejected || onTheWayBack.seen() != Seen.STATUS) {
      problems.add("the revert was not simply rejected: " + onTheWayBack.seen() + " " + status());
    }
    if (!isOfTemplate() && !Verdicts.ofTheWayBack(variation).refuses(NO_WAY_BACK)) {
      problems.add("the webhook accepts the revert");
    }
    change();
    requireLike(there, "after reapplying the change");
  }

  private List<String> requests() {
    return env.kubernetes().store().list(Kinds.CLAIM).stream()
        .map(one -> one.key() + " " + one.spec().at("resources", "requests", "storage"))
        .toList();
  }

  /** A template change applies only after a resync. */
  private void resync() {
    if (!isOfTemplate()) {
      return;
    }
    Footprint unasked = new Footprint(env);
    env.world().run(CALM);
    if (unasked.seen().compareTo(Seen.STATUS) < 0) {
      problems.add("the template was applied without a resync: " + unasked.seen());
    }
    fixtures.annotate(TemplateResolver.RESYNC, "true");
  }

  /** Waits for the cluster to become stable. Returns whether it reached the desired state. */
  private boolean stabilizes() {
    env.world().run(AT_LEAST);
    boolean complete = env.world().runUntil(this::isComplete, TIMEOUT);
    if (complete) {
      oracles.stability().requireWithin(Duration.ofMinutes(1));
      oracles.requireSettings(env);
    }
    env.world().run(CALM);
    oracles.idempotence().quiet(complete);
    env.world().run(CALM);
    oracles.idempotence().quiet(false);
    return complete;
  }

  private boolean isComplete() {
    return status().phase().filter(AS_WANTED::contains).isPresent()
        && env.user()
            .cluster()
            .filter(one -> one.clusterStatus().observedGeneration() == one.generation())
            .filter(one -> one.annotation(TemplateResolver.RESYNC).isEmpty())
            .isPresent();
  }

  private ClusterStatus status() {
    return env.user().cluster().map(cluster -> cluster.clusterStatus()).orElse(ClusterStatus.NONE);
  }

  private Seen seen(Footprint there, boolean complete, Verdicts admission) {
    if (status().breaker().state() instanceof Open open) {
      return refused(open, admission);
    }
    if (!admission.denials().isEmpty()) {
      problems.add("rejected by the webhook but accepted by the operator: " + admission.denials());
    }
    if (!complete && !status().phase().equals(Optional.of(ClusterPhase.PAUSED))) {
      return Seen.HELD;
    }
    Seen seen = there.seen();
    return seen == Seen.NOTHING && mayShowLater() && Day.differs(variation) ? Seen.LATER : seen;
  }

  /**
   * Whether a delayed effect is possible. Not testable for templates, whose snapshot changes the
   * backoff jitter and thus the trace.
   */
  private boolean mayShowLater() {
    return !isOfTemplate()
        && Promised.ofLeaf(variation.leaf()).stream()
            .anyMatch(one -> one == Seen.LATER || one == Seen.NOTHING);
  }

  private Seen refused(Open open, Verdicts admission) {
    boolean told = isOfTemplate() && open.message().contains("template");
    if (open.cause() != OpenCause.PERMANENT_ERROR) {
      problems.add("unexpected breaker cause: " + open.cause());
    } else if (admission.denials().isEmpty() && !told) {
      problems.add("accepted by the webhook but rejected by the operator: " + open.message());
    } else if (admission.denials().stream().noneMatch(this::isAboutIt) && !told) {
      problems.add("no error names the field: " + admission.denials());
    }
    return Seen.REFUSED;
  }

  /** Whether the error names the field, a parent, or the overrides. */
  private boolean isAboutIt(Finding rejection) {
    return variation.puts().stream()
        .anyMatch(
            put ->
                put.path().startsWith(rejection.path())
                    || rejection.path().startsWith(put.path())
                    || (put.path().startsWith(OVERRIDES)
                        && rejection.message().contains(OVERRIDES)));
  }
}
