package io.acko.domain.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.breaker.Backoff;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.breaker.Closed;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.breaker.Open;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.reconcile.report.EventFactory;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReconcilerTest {
  private static final Instant NOON = Clusters.NOON;
  private final Reconciler reconciliation = new Reconciler("test", CircuitBreakerConfig.DEFAULT);

  @Test
  void createsServiceConfigMapStatefulSetAndBudgetInOnePass() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ReconcileDecision decision = reconciliation.decide(bare, NOON);
    assertThat(decision.plan().steps().stream().map(step -> step.target().toString()).toList())
        .containsExactly(
            "PodDisruptionBudget/demo-pdb",
            "ConfigMap/demo-0-config",
            "Service/demo",
            "StatefulSet/demo-0");
  }

  @Test
  void writesNothingOnceEverythingIsThere() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ObservedCluster there =
        Clusters.withPods(
            Clusters.after(bare, reconciliation.decide(bare, NOON).plan().steps()), 3, 3);
    ReconcileResult first = pass(there, List.of(), NOON);
    ClusterStatus status = first.status().orElseThrow();
    assertThat(status.phase()).contains(ClusterPhase.COMPLETED);

    ObservedCluster again = withStatus(there, status, 1, Map.of());
    ReconcileDecision decision = reconciliation.decide(again, NOON.plusSeconds(60));
    ReconcileResult second = reconciliation.settle(decision, List.of(), NOON.plusSeconds(60));
    assertThat(decision.plan().steps()).isEmpty();
    assertThat(second.status()).contains(status);
    assertThat(second.notices()).isEmpty();
  }

  @Test
  void isCompletedOnlyWhenPodsAndServersAgree() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ObservedCluster there = Clusters.after(bare, reconciliation.decide(bare, NOON).plan().steps());
    assertThat(phase(Clusters.withPods(there, 3, 2))).isEqualTo(ClusterPhase.IN_PROGRESS);
    assertThat(phase(Clusters.withPods(there, 3, 3))).isEqualTo(ClusterPhase.COMPLETED);
    ObservedCluster silent = Clusters.withPods(there, 3, 3).withNodes(new java.util.TreeMap<>());
    assertThat(phase(silent)).isEqualTo(ClusterPhase.IN_PROGRESS);
    var split = new java.util.TreeMap<>(Clusters.withPods(there, 3, 3).aerospike().nodes());
    split.put(
        "demo-0-1", new io.acko.domain.failure.Reading.Known<>(Clusters.node("A1", 3, "5EEE", 0)));
    assertThat(phase(Clusters.withPods(there, 3, 3).withNodes(split)))
        .isEqualTo(ClusterPhase.IN_PROGRESS);
    split.put(
        "demo-0-1", new io.acko.domain.failure.Reading.Known<>(Clusters.node("A1", 3, "5EED", 17)));
    assertThat(phase(Clusters.withPods(there, 3, 3).withNodes(split)))
        .isEqualTo(ClusterPhase.WAITING_FOR_MIGRATION);
  }

  @Test
  void isNotCompletedWhileAStatefulSetsStatusIsOlderThanItsTemplate() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ObservedCluster there = Clusters.after(bare, reconciliation.decide(bare, NOON).plan().steps());
    ObservedCluster whole = Clusters.withPods(there, 3, 3);
    assertThat(phase(withGenerations(whole, 2, 1))).isEqualTo(ClusterPhase.IN_PROGRESS);
    assertThat(phase(withGenerations(whole, 2, 2))).isEqualTo(ClusterPhase.COMPLETED);
  }

  private static ObservedCluster withGenerations(ObservedCluster view, int own, int observed) {
    var objects = new java.util.TreeMap<>(view.objects());
    ObservedObject set = objects.get(view.resource().names().statefulSet(0));
    JsonObject metadata = set.body().map("metadata").with("generation", JsonValue.of(own));
    JsonObject status = set.body().map("status").with("observedGeneration", JsonValue.of(observed));
    JsonObject body = set.body().with("metadata", metadata).with("status", status);
    objects.put(
        set.ref(),
        new ObservedObject(
            set.ref(), set.uid(), set.version(), set.owner(), set.terminating(), body));
    return ObservedCluster.of(view.resource(), objects, view.pods(), view.kubernetes().seenUpTo())
        .withNodes(view.aerospike().nodes());
  }

  @Test
  void opensAtOnceOnAnEnterpriseOnlySettingAndWritesNothing() {
    ObservedCluster bad = Clusters.bare(Clusters.resource(withXdr()));
    ReconcileDecision decision = reconciliation.decide(bad, NOON);
    assertThat(decision.plan().steps()).isEmpty();
    ReconcileResult settlement = reconciliation.settle(decision, List.of(), NOON);
    ClusterStatus status = settlement.status().orElseThrow();
    assertThat(status.breaker().state()).isInstanceOf(Open.class);
    assertThat(status.phase()).contains(ClusterPhase.BACKOFF_ACTIVE);
    assertThat(status.failedReconcileCount()).isEqualTo(10);
    var condition = status.condition(ConditionType.CIRCUIT_BREAKER_OPEN).orElseThrow();
    assertThat(condition.reason()).isEqualTo("PermanentError");
    assertThat(condition.message())
        .contains("spec.aerospikeConfig.xdr")
        .contains("2026-06-01T12:30:00Z")
        .contains("kubectl annotate asc demo -n data acko.io/force-reconcile=true");
    assertThat(status.condition(ConditionType.STALLED).orElseThrow().truth())
        .isEqualTo(Status.TRUE);
    assertThat(settlement.notices().stream().map(ClusterEvent::reason))
        .containsExactly("PermanentError");
    assertThat(settlement.requeue().at()).contains(NOON.plus(Duration.ofMinutes(30)));
  }

  @Test
  void staysQuietWhileOpen() {
    ObservedCluster bad = Clusters.bare(Clusters.resource(withXdr()));
    ClusterStatus open = pass(bad, List.of(), NOON).status().orElseThrow();
    ObservedCluster later = Clusters.withPods(withStatus(bad, open, 1, Map.of()), 3, 3);
    assertThat(reconciliation.inquiry(later, NOON.plusSeconds(60))).isEmpty();
    ObservedCluster stillBare = withStatus(bad, open, 1, Map.of());
    ReconcileResult settlement = pass(stillBare, List.of(), NOON.plusSeconds(60));
    assertThat(settlement.notices()).isEmpty();
    assertThat(settlement.status()).contains(open);
  }

  @Test
  void writesTheOpeningOfARunningClusterOnce() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(withXdr()));
    ObservedCluster running = Clusters.withPods(bare, 3, 3);
    ClusterStatus open = pass(running, List.of(), NOON).status().orElseThrow();
    ObservedCluster next =
        withStatus(running, open, 1, Map.of()).withNodes(new java.util.TreeMap<>());
    assertThat(pass(next, List.of(), NOON.plusSeconds(1)).status()).contains(open);
  }

  @Test
  void closesWithinOnePassWhenTheSpecIsCorrected() {
    ObservedCluster bad = Clusters.bare(Clusters.resource(withXdr()));
    ClusterStatus open = pass(bad, List.of(), NOON).status().orElseThrow();
    ObservedCluster fixed = Clusters.bare(Clusters.resource(Clusters.spec(3), 2, open));
    ReconcileDecision decision = reconciliation.decide(fixed, NOON.plusSeconds(5));
    assertThat(decision.plan().steps()).hasSize(4);
    ReconcileResult settlement =
        reconciliation.settle(decision, done(decision), NOON.plusSeconds(5));
    assertThat(settlement.status().orElseThrow().breaker().isClean()).isTrue();
    assertThat(settlement.notices().stream().map(ClusterEvent::reason))
        .contains("CircuitBreakerReset", "StatefulSetCreated");
  }

  @Test
  void aNewVersionOfTheOperatorClosesAnOpenBreaker() {
    ObservedCluster bad = Clusters.bare(Clusters.resource(withXdr()));
    ClusterStatus open = pass(bad, List.of(), NOON).status().orElseThrow();
    ObservedCluster same = withStatus(bad, open, 1, Map.of());
    Instant soon = NOON.plusSeconds(5);
    assertThat(reconciliation.decide(same, soon).course())
        .isInstanceOf(ReconcileMode.BreakerBlocked.class);
    Reconciler newer = new Reconciler("newer", CircuitBreakerConfig.DEFAULT);
    assertThat(newer.decide(same, soon).course()).isInstanceOf(ReconcileMode.Invalid.class);
  }

  @Test
  void keepsAForceThatComesWhilePausedForLater() {
    ClusterSpec paused =
        ClusterSpec.read(Clusters.specDocument(3).with("paused", JsonValue.of(true)));
    Map<String, String> force = Map.of(ForceRetryAnnotation.ANNOTATION, "true");
    ObservedCluster view = Clusters.bare(Clusters.resource(paused, 1, ClusterStatus.NONE, force));
    assertThat(pass(view, List.of(), NOON).epilogue()).isEmpty();
  }

  @ParameterizedTest
  @Tag("B205")
  @ValueSource(
      strings = {"acko.io/force-reconcile", "force-reconcile", "acko.io/circuit-breaker-reset"})
  void forceAnnotationRetriesOnceAndIsRemoved(String annotation) {
    ObservedCluster bad = Clusters.bare(Clusters.resource(withXdr()));
    ClusterStatus open = pass(bad, List.of(), NOON).status().orElseThrow();
    ObservedCluster forced = withStatus(bad, open, 1, Map.of(annotation, "true"));
    ReconcileResult settlement = pass(forced, List.of(), NOON.plusSeconds(5));
    assertThat(settlement.status().orElseThrow().breaker().openings()).isEqualTo(2);
    assertThat(settlement.epilogue()).hasSize(1).allMatch(Step.PatchMetadata.class::isInstance);
  }

  @Test
  void countsTransientFailuresAndOpensAtTheTenth() {
    ClusterStatus status = ClusterStatus.NONE;
    Instant now = NOON;
    int moved = 0;
    for (int n = 1; n <= 10; n++) {
      ObservedCluster view = Clusters.bare(Clusters.resource(Clusters.spec(3), 1, status));
      ReconcileDecision decision = reconciliation.decide(view, now);
      List<StepOutcome> outcomes =
          List.of(
              new StepOutcome.Failed(new Failure.Rejected(FailureReason.API_SERVER_ERROR, "boom")));
      ReconcileResult settlement = reconciliation.settle(decision, outcomes, now);
      status = settlement.status().orElseThrow();
      assertThat(status.failedReconcileCount()).isEqualTo(n);
      assertThat(status.trueCondition(ConditionType.RECONCILE_HEALTHY)).isPresent();
      if (n < 10) {
        Closed closed = (Closed) status.breaker().state();
        Instant next = closed.nextAttempt().orElseThrow();
        Duration nominal = CircuitBreakerConfig.DEFAULT.backoff().nominal(n);
        assertThat(Duration.between(now, next).toMillis())
            .isBetween(
                (long) (nominal.toMillis() * (1 - Backoff.JITTER)) - 1,
                (long) (nominal.toMillis() * (1 + Backoff.JITTER)) + 1);
        moved += Duration.between(now, next).equals(nominal) ? 0 : 1;
        assertThat(settlement.requeue().at()).contains(next);
        assertThat(reconciliation.decide(withStatus(view, status, 1, Map.of()), now).course())
            .isInstanceOf(ReconcileMode.BreakerBlocked.class);
        now = next;
      }
    }
    assertThat(moved).describedAs("waits that jitter moved").isGreaterThan(5);
    assertThat(status.breaker().state()).isInstanceOf(Open.class);
    assertThat(status.condition(ConditionType.CIRCUIT_BREAKER_OPEN).orElseThrow().reason())
        .isEqualTo("ConsecutiveFailures");
    assertThat(status.phase()).contains(ClusterPhase.BACKOFF_ACTIVE);
  }

  @Test
  void countsNeitherASupersededWriteNorAHold() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ReconcileResult superseded = pass(bare, List.of(new StepOutcome.Conflict("conflict")), NOON);
    assertThat(superseded.status().orElseThrow().failedReconcileCount()).isZero();
    assertThat(superseded.requeue().at()).isPresent();
    ObservedCluster there = Clusters.after(bare, reconciliation.decide(bare, NOON).plan().steps());
    ObservedCluster shrunk = withSpec(there, Clusters.spec(2));
    ReconcileResult held = pass(Clusters.withPods(shrunk, 3, 3), List.of(), NOON);
    assertThat(held.status().orElseThrow().failedReconcileCount()).isZero();
    assertThat(held.status().orElseThrow().phaseReason()).contains("the removal of demo-0-2 waits");
  }

  /**
   * The last row of the breaker's table; only a trial that is held came through (decision 0011).
   */
  @Test
  void leavesTheBreakerAsItWasAfterASupersededWriteOrAHold() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ObservedCluster there = Clusters.after(bare, reconciliation.decide(bare, NOON).plan().steps());
    ObservedCluster held = Clusters.withPods(withSpec(there, Clusters.spec(2)), 3, 3);
    List<StepOutcome> superseded = List.of(new StepOutcome.Conflict("conflict"));
    for (int threshold : new int[] {10, 1}) { // backing off, and on its trial
      CircuitBreakerConfig standard = CircuitBreakerConfig.DEFAULT;
      Reconciler judge =
          new Reconciler(
              "test",
              new CircuitBreakerConfig(
                  threshold,
                  standard.backoff(),
                  standard.openDuration(),
                  standard.maxOpenDuration()));
      for (ObservedCluster view : threshold == 1 ? List.of(bare) : List.of(bare, held)) {
        ClusterStatus failed = failed(judge, view);
        ObservedCluster again = withStatus(view, failed, view.resource().generation(), Map.of());
        Instant due = NOON.plus(Duration.ofMinutes(31));
        ReconcileDecision decision = judge.decide(again, due);
        assertThat(decision.course()).isInstanceOf(ReconcileMode.Active.class);
        ReconcileResult settlement =
            judge.settle(decision, view.equals(bare) ? superseded : List.of(), due);
        assertThat(settlement.status().orElseThrow().breaker()).isEqualTo(decision.breaker());
        assertThat(settlement.status().orElseThrow().failedReconcileCount()).isEqualTo(1);
        assertThat(settlement.notices().stream().map(ClusterEvent::reason))
            .doesNotContain("ReconcileRecovered", "CircuitBreakerReset");
      }
    }
  }

  private static ClusterStatus failed(Reconciler judge, ObservedCluster view) {
    List<StepOutcome> outcomes =
        List.of(
            new StepOutcome.Failed(new Failure.Rejected(FailureReason.API_SERVER_ERROR, "boom")));
    return judge.settle(judge.decide(view, NOON), outcomes, NOON).status().orElseThrow();
  }

  @Test
  void closesAfterATrialThatCameThroughToAHold() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ObservedCluster there = Clusters.after(bare, reconciliation.decide(bare, NOON).plan().steps());
    ObservedCluster shrunk = Clusters.withPods(withSpec(there, Clusters.spec(2)), 3, 3);
    CircuitBreakerConfig once =
        new CircuitBreakerConfig(
            1,
            CircuitBreakerConfig.DEFAULT.backoff(),
            CircuitBreakerConfig.DEFAULT.openDuration(),
            CircuitBreakerConfig.DEFAULT.maxOpenDuration());
    Reconciler strict = new Reconciler("test", once);
    StepOutcome down =
        new StepOutcome.Failed(new Failure.NoResponse(FailureReason.TIMEOUT, "slow"));
    ClusterStatus open =
        strict.settle(strict.decide(shrunk, NOON), List.of(down), NOON).status().orElseThrow();
    assertThat(open.breaker().state()).isInstanceOf(Open.class);

    Instant trial = NOON.plus(once.openDuration());
    ClusterStatus after =
        strict
            .settle(strict.decide(withStatus(shrunk, open, 1, Map.of()), trial), List.of(), trial)
            .status()
            .orElseThrow();
    assertThat(after.breaker().isClean()).isTrue();
    assertThat(after.phaseReason()).contains("the removal of demo-0-2 waits");
  }

  @Test
  void tellsOnceOfARepairThatIsNeededAgainAndAgain() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    List<Step> steps = reconciliation.decide(bare, NOON).plan().steps();
    ObservedCluster there = Clusters.after(bare, steps);
    Step repair =
        steps.stream()
            .filter(step -> step.target().kind() == ObjectKind.SERVICE)
            .map(step -> new Step.Apply(((Step.Apply) step).manifest(), Optional.of(Clusters.UID)))
            .findFirst()
            .orElseThrow();
    assertThat(EventFactory.of(repair, new ResourceVersion("7"), there))
        .isPresent()
        .isEqualTo(EventFactory.of(repair, new ResourceVersion("8"), there));
  }

  @Test
  @Tag("F114")
  void changesNothingWhilePausedAndSaysSo() {
    ClusterSpec paused =
        ClusterSpec.read(Clusters.specDocument(3).with("paused", JsonValue.of(true)));
    ObservedCluster view = Clusters.bare(Clusters.resource(paused));
    ReconcileDecision decision = reconciliation.decide(view, NOON);
    assertThat(decision.plan().steps()).isEmpty();
    ClusterStatus status = reconciliation.settle(decision, List.of(), NOON).status().orElseThrow();
    assertThat(status.phase()).contains(ClusterPhase.PAUSED);
    assertThat(status.condition(ConditionType.RECONCILIATION_PAUSED).orElseThrow().reason())
        .isEqualTo("ReconciliationPaused");
  }

  @Test
  void looksAgainAtAPausedClusterOfAnOpenBreakerOnlyWhenATrialIsDue() {
    ClusterStatus open =
        pass(Clusters.bare(Clusters.resource(withXdr())), List.of(), NOON).status().orElseThrow();
    ClusterSpec paused =
        ClusterSpec.read(Clusters.specDocument(3).with("paused", JsonValue.of(true)));
    ObservedCluster view = Clusters.bare(Clusters.resource(paused, 1, open));
    Instant trial = NOON.plus(Duration.ofMinutes(30));
    assertThat(pass(view, List.of(), NOON.plusSeconds(5)).requeue().at()).contains(trial);
    assertThat(pass(view, List.of(), trial).requeue().at().orElseThrow()).isAfter(trial);
  }

  @Test
  void neverShrinksAStatefulSet() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(5)));
    ObservedCluster five = Clusters.after(bare, reconciliation.decide(bare, NOON).plan().steps());
    for (int size = 1; size < 5; size++) {
      ReconcileDecision decision = reconciliation.decide(withSpec(five, Clusters.spec(size)), NOON);
      for (Step step : decision.plan().steps()) {
        if (step instanceof Step.Apply apply && apply.target().kind() == ObjectKind.STATEFUL_SET) {
          assertThat(apply.manifest().body().at("spec", "replicas").flatMap(JsonValue::asInteger))
              .contains(5);
        }
      }
    }
  }

  @Test
  void leavesAnObjectOfAnotherOwnerAlone() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ObservedCluster there = Clusters.after(bare, reconciliation.decide(bare, NOON).plan().steps());
    ClusterResource other =
        new ClusterResource(
            Clusters.KEY,
            new io.acko.domain.spec.Uid("uid-other"),
            new ResourceVersion("100"),
            1,
            false,
            there.resource().finalizers(),
            there.resource().annotations(),
            Clusters.spec(3),
            ClusterStatus.NONE);
    ObservedCluster recreated =
        ObservedCluster.of(other, there.objects(), there.pods(), there.kubernetes().seenUpTo())
            .withNodes(there.aerospike().nodes());
    for (Step step : reconciliation.decide(recreated, NOON).plan().steps()) {
      assertThat(((Step.Apply) step).expected()).describedAs("pins no foreign object").isEmpty();
    }
  }

  private ClusterSpec withXdr() {
    JsonObject config = Clusters.config().with("xdr", JsonObject.EMPTY);
    return ClusterSpec.read(Clusters.specDocument(3).with("aerospikeConfig", config));
  }

  private ClusterPhase phase(ObservedCluster view) {
    return pass(view, List.of(), NOON).status().orElseThrow().phase().orElseThrow();
  }

  private ReconcileResult pass(ObservedCluster view, List<StepOutcome> outcomes, Instant at) {
    return reconciliation.settle(reconciliation.decide(view, at), outcomes, at);
  }

  private static List<StepOutcome> done(ReconcileDecision decision) {
    List<StepOutcome> outcomes = new ArrayList<>();
    decision
        .plan()
        .steps()
        .forEach(step -> outcomes.add(new StepOutcome.Done(new ResourceVersion("300"))));
    return outcomes;
  }

  private static ObservedCluster withSpec(ObservedCluster view, ClusterSpec spec) {
    return replace(view, Clusters.resource(spec, 2, view.resource().status()));
  }

  private static ObservedCluster withStatus(
      ObservedCluster view,
      ClusterStatus status,
      long generation,
      Map<String, String> annotations) {
    return replace(
        view, Clusters.resource(view.resource().spec(), generation, status, annotations));
  }

  private static ObservedCluster replace(ObservedCluster view, ClusterResource resource) {
    return ObservedCluster.of(resource, view.objects(), view.pods(), view.kubernetes().seenUpTo())
        .withNodes(view.aerospike().nodes());
  }
}
