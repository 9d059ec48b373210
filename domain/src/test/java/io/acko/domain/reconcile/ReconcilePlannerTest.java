package io.acko.domain.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.breaker.Backoff;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.breaker.ForceRetryAnnotation;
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
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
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

class ReconcilePlannerTest {
  private static final Instant NOON = Clusters.NOON;
  private final ReconcilePlanner reconciler =
      new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);

  @Test
  void createsAllResourcesInOneReconcile() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ReconcileDecision decision = reconciler.plan(bare, NOON);
    assertThat(decision.plan().steps().stream().map(step -> step.target().toString()).toList())
        .containsExactly(
            "PodDisruptionBudget/demo-pdb",
            "ConfigMap/demo-0-config",
            "Service/demo",
            "NetworkPolicy/demo-netpol",
            "NetworkPolicy/demo-netpol-preflight",
            "StatefulSet/demo-0");
  }

  @Test
  void writesNothingWhenInSync() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ObservedCluster created =
        Clusters.withPods(Clusters.after(bare, reconciler.plan(bare, NOON).plan().steps()), 3, 3);
    ReconcileResult first = reconcile(created, List.of(), NOON);
    ClusterStatus status = first.status().orElseThrow();
    assertThat(status.phase()).contains(ClusterPhase.COMPLETED);

    ObservedCluster again = withStatus(created, status, 1, Map.of());
    ReconcileDecision decision = reconciler.plan(again, NOON.plusSeconds(60));
    ReconcileResult second = reconciler.complete(decision, List.of(), NOON.plusSeconds(60));
    assertThat(decision.plan().steps()).isEmpty();
    assertThat(second.status()).contains(status);
    assertThat(second.events()).isEmpty();
  }

  @Test
  void isCompletedOnlyWithReadyPodsAndAStableCluster() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ObservedCluster created = Clusters.after(bare, reconciler.plan(bare, NOON).plan().steps());
    assertThat(phase(Clusters.withPods(created, 3, 2))).isEqualTo(ClusterPhase.IN_PROGRESS);
    assertThat(phase(Clusters.withPods(created, 3, 3))).isEqualTo(ClusterPhase.COMPLETED);
    ObservedCluster unreachable =
        Clusters.withPods(created, 3, 3).withNodes(new java.util.TreeMap<>());
    assertThat(phase(unreachable)).isEqualTo(ClusterPhase.IN_PROGRESS);
    var split = new java.util.TreeMap<>(Clusters.withPods(created, 3, 3).aerospike().nodes());
    split.put(
        "demo-0-1", new io.acko.domain.failure.Reading.Known<>(Clusters.node("A1", 3, "5EEE", 0)));
    assertThat(phase(Clusters.withPods(created, 3, 3).withNodes(split)))
        .isEqualTo(ClusterPhase.IN_PROGRESS);
    split.put(
        "demo-0-1", new io.acko.domain.failure.Reading.Known<>(Clusters.node("A1", 3, "5EED", 17)));
    assertThat(phase(Clusters.withPods(created, 3, 3).withNodes(split)))
        .isEqualTo(ClusterPhase.WAITING_FOR_MIGRATION);
  }

  @Test
  void isNotCompletedUntilTheStatefulSetGenerationIsObserved() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ObservedCluster created = Clusters.after(bare, reconciler.plan(bare, NOON).plan().steps());
    ObservedCluster running = Clusters.withPods(created, 3, 3);
    assertThat(phase(withGenerations(running, 2, 1))).isEqualTo(ClusterPhase.IN_PROGRESS);
    assertThat(phase(withGenerations(running, 2, 2))).isEqualTo(ClusterPhase.COMPLETED);
  }

  private static ObservedCluster withGenerations(
      ObservedCluster observed, int own, int observedGeneration) {
    var objects = new java.util.TreeMap<>(observed.objects());
    ObservedObject set = objects.get(observed.resource().names().statefulSet(0));
    JsonObject metadata = set.body().map("metadata").with("generation", JsonValue.of(own));
    JsonObject status =
        set.body().map("status").with("observedGeneration", JsonValue.of(observedGeneration));
    JsonObject body = set.body().with("metadata", metadata).with("status", status);
    objects.put(
        set.ref(),
        new ObservedObject(
            set.ref(), set.uid(), set.version(), set.owner(), set.terminating(), body));
    return ObservedCluster.of(
            observed.resource(), objects, observed.pods(), observed.kubernetes().seenUpTo())
        .withNodes(observed.aerospike().nodes());
  }

  @Test
  void enterpriseSettingOpensTheBreakerWithoutWrites() {
    ObservedCluster bad = Clusters.bare(Clusters.resource(withXdr()));
    ReconcileDecision decision = reconciler.plan(bad, NOON);
    assertThat(decision.plan().steps()).isEmpty();
    ReconcileResult result = reconciler.complete(decision, List.of(), NOON);
    ClusterStatus status = result.status().orElseThrow();
    assertThat(status.breaker().state()).isInstanceOf(BreakerOpenState.class);
    assertThat(status.phase()).contains(ClusterPhase.BACKOFF_ACTIVE);
    assertThat(status.failedReconcileCount()).isEqualTo(10);
    var condition = status.condition(ConditionType.CIRCUIT_BREAKER_OPEN).orElseThrow();
    assertThat(condition.reason()).isEqualTo("PermanentError");
    assertThat(condition.message())
        .contains("spec.aerospikeConfig.xdr")
        .contains("2026-06-01T12:30:00Z")
        .contains("kubectl annotate asc demo -n data acko.io/force-reconcile=true");
    assertThat(status.condition(ConditionType.STALLED).orElseThrow().status())
        .isEqualTo(Status.TRUE);
    assertThat(result.events().stream().map(ClusterEvent::reason))
        .containsExactly("PermanentError");
    assertThat(result.requeue().at()).contains(NOON.plus(Duration.ofMinutes(30)));
  }

  @Test
  void openBreakerCausesNoWritesOrEvents() {
    ObservedCluster bad = Clusters.bare(Clusters.resource(withXdr()));
    ClusterStatus open = reconcile(bad, List.of(), NOON).status().orElseThrow();

    ObservedCluster stillBare = withStatus(bad, open, 1, Map.of());
    ReconcileResult result = reconcile(stillBare, List.of(), NOON.plusSeconds(60));
    assertThat(result.events()).isEmpty();
    assertThat(result.status()).contains(open);
  }

  @Test
  void openingTheBreakerWritesTheStatusOnce() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(withXdr()));
    ObservedCluster running = Clusters.withPods(bare, 3, 3);
    ClusterStatus open = reconcile(running, List.of(), NOON).status().orElseThrow();
    ObservedCluster next =
        withStatus(running, open, 1, Map.of()).withNodes(running.aerospike().nodes());
    assertThat(reconcile(next, List.of(), NOON.plusSeconds(1)).status()).contains(open);
  }

  @Test
  void correctedSpecClosesTheBreakerInOneReconcile() {
    ObservedCluster bad = Clusters.bare(Clusters.resource(withXdr()));
    ClusterStatus open = reconcile(bad, List.of(), NOON).status().orElseThrow();
    ObservedCluster fixed = Clusters.bare(Clusters.resource(Clusters.spec(3), 2, open));
    ReconcileDecision decision = reconciler.plan(fixed, NOON.plusSeconds(5));
    assertThat(decision.plan().steps()).hasSize(6);
    ReconcileResult result = reconciler.complete(decision, done(decision), NOON.plusSeconds(5));
    assertThat(result.status().orElseThrow().breaker().isClean()).isTrue();
    assertThat(result.events().stream().map(ClusterEvent::reason))
        .contains("CircuitBreakerReset", "StatefulSetCreated");
  }

  @Test
  void operatorUpgradeClosesTheBreaker() {
    ObservedCluster bad = Clusters.bare(Clusters.resource(withXdr()));
    ClusterStatus open = reconcile(bad, List.of(), NOON).status().orElseThrow();
    ObservedCluster same = withStatus(bad, open, 1, Map.of());
    Instant soon = NOON.plusSeconds(5);
    assertThat(reconciler.plan(same, soon).mode()).isInstanceOf(ReconcileMode.BreakerBlocked.class);
    ReconcilePlanner newer = new ReconcilePlanner("newer", CircuitBreakerConfig.DEFAULT);
    ReconcileDecision upgraded = newer.plan(same, soon);
    assertThat(upgraded.mode()).isInstanceOf(ReconcileMode.BreakerBlocked.class);
    ClusterStatus scheduled = newer.complete(upgraded, List.of(), soon).status().orElseThrow();
    assertThat(
            newer
                .plan(
                    withStatus(same, scheduled, 1, Map.of()),
                    soon.plus(CircuitBreaker.UPGRADE_JITTER))
                .mode())
        .isInstanceOf(ReconcileMode.Invalid.class);
  }

  @Test
  void keepsTheForceAnnotationWhilePaused() {
    ClusterSpec paused =
        ClusterSpec.read(Clusters.specDocument(3).with("paused", JsonValue.of(true)));
    Map<String, String> force = Map.of(ForceRetryAnnotation.ANNOTATION, "true");
    ObservedCluster observed =
        Clusters.bare(Clusters.resource(paused, 1, ClusterStatus.NONE, force));
    assertThat(reconcile(observed, List.of(), NOON).usedTokens()).isEmpty();
  }

  @ParameterizedTest
  @Tag("B205")
  @ValueSource(
      strings = {"acko.io/force-reconcile", "force-reconcile", "acko.io/circuit-breaker-reset"})
  void forceAnnotationRetriesOnceAndIsRemoved(String annotation) {
    ObservedCluster bad = Clusters.bare(Clusters.resource(withXdr()));
    ClusterStatus open = reconcile(bad, List.of(), NOON).status().orElseThrow();
    ObservedCluster forced = withStatus(bad, open, 1, Map.of(annotation, "true"));
    ReconcileResult result = reconcile(forced, List.of(), NOON.plusSeconds(5));
    assertThat(result.status().orElseThrow().breaker().openCount()).isEqualTo(2);
    assertThat(result.usedTokens()).hasSize(1);
  }

  @Test
  void countsTransientFailuresAndOpensAtTheTenth() {
    ClusterStatus status = ClusterStatus.NONE;
    Instant now = NOON;
    int moved = 0;
    for (int n = 1; n <= 10; n++) {
      ObservedCluster observed = Clusters.bare(Clusters.resource(Clusters.spec(3), 1, status));
      ReconcileDecision decision = reconciler.plan(observed, now);
      // The first step is the PDB, which does not wait for the breaker.
      List<StepOutcome> outcomes =
          List.of(
              new StepOutcome.Unchanged(),
              new StepOutcome.Failed(new Failure.Rejected(FailureReason.API_SERVER_ERROR, "boom")));
      ReconcileResult result = reconciler.complete(decision, outcomes, now);
      status = result.status().orElseThrow();
      assertThat(status.failedReconcileCount()).isEqualTo(n);
      assertThat(status.trueCondition(ConditionType.RECONCILE_HEALTHY)).isPresent();
      if (n < 10) {
        BreakerClosedState closed = (BreakerClosedState) status.breaker().state();
        Instant next = closed.nextAttempt().orElseThrow();
        Duration nominal = CircuitBreakerConfig.DEFAULT.backoff().nominal(n);
        assertThat(Duration.between(now, next).toMillis())
            .isBetween(
                (long) (nominal.toMillis() * (1 - Backoff.JITTER)) - 1,
                (long) (nominal.toMillis() * (1 + Backoff.JITTER)) + 1);
        moved += Duration.between(now, next).equals(nominal) ? 0 : 1;
        assertThat(result.requeue().at()).contains(next);
        assertThat(reconciler.plan(withStatus(observed, status, 1, Map.of()), now).mode())
            .isInstanceOf(ReconcileMode.BreakerBlocked.class);
        now = next;
      }
    }
    assertThat(moved).describedAs("delays changed by jitter").isGreaterThan(5);
    assertThat(status.breaker().state()).isInstanceOf(BreakerOpenState.class);
    assertThat(status.condition(ConditionType.CIRCUIT_BREAKER_OPEN).orElseThrow().reason())
        .isEqualTo("ConsecutiveFailures");
    assertThat(status.phase()).contains(ClusterPhase.BACKOFF_ACTIVE);
  }

  @Test
  void conflictsAndWaitsAreNotFailures() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ReconcileResult conflict = reconcile(bare, List.of(new StepOutcome.Conflict("conflict")), NOON);
    assertThat(conflict.status().orElseThrow().failedReconcileCount()).isZero();
    assertThat(conflict.requeue().at()).isPresent();
    ObservedCluster created = Clusters.after(bare, reconciler.plan(bare, NOON).plan().steps());
    ObservedCluster scaledDown = withSpec(created, Clusters.spec(2));
    ReconcileResult blocked = reconcile(Clusters.withPods(scaledDown, 3, 3), List.of(), NOON);
    assertThat(blocked.status().orElseThrow().failedReconcileCount()).isZero();
    assertThat(blocked.status().orElseThrow().phaseReason())
        .contains("Removal of demo-0-2 is waiting");
  }

  /** Conflicts and waits are not failures. Only a trial that ends in a wait counts as a success. */
  @Test
  void conflictsAndWaitsLeaveTheBreakerUnchanged() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ObservedCluster created = Clusters.after(bare, reconciler.plan(bare, NOON).plan().steps());
    ObservedCluster blocked = Clusters.withPods(withSpec(created, Clusters.spec(2)), 3, 3);
    List<StepOutcome> conflict = List.of(new StepOutcome.Conflict("conflict"));
    for (int threshold : new int[] {10, 1}) { // backing off, then half-open
      CircuitBreakerConfig standard = CircuitBreakerConfig.DEFAULT;
      ReconcilePlanner configured =
          new ReconcilePlanner(
              "test",
              new CircuitBreakerConfig(
                  threshold,
                  standard.backoff(),
                  standard.openDuration(),
                  standard.maxOpenDuration()));
      for (ObservedCluster observed : threshold == 1 ? List.of(bare) : List.of(bare, blocked)) {
        ClusterStatus failed = failed(configured, observed);
        ObservedCluster again =
            withStatus(observed, failed, observed.resource().generation(), Map.of());
        Instant due = NOON.plus(Duration.ofMinutes(31));
        ReconcileDecision decision = configured.plan(again, due);
        assertThat(decision.mode()).isInstanceOf(ReconcileMode.Active.class);
        ReconcileResult result =
            configured.complete(decision, observed.equals(bare) ? conflict : List.of(), due);
        assertThat(result.status().orElseThrow().breaker()).isEqualTo(decision.breaker());
        assertThat(result.status().orElseThrow().failedReconcileCount()).isEqualTo(1);
        assertThat(result.events().stream().map(ClusterEvent::reason))
            .doesNotContain("ReconcileRecovered", "CircuitBreakerReset");
      }
    }
  }

  private static ClusterStatus failed(ReconcilePlanner configured, ObservedCluster observed) {
    List<StepOutcome> outcomes =
        List.of(
            new StepOutcome.Failed(new Failure.Rejected(FailureReason.API_SERVER_ERROR, "boom")));
    return configured
        .complete(configured.plan(observed, NOON), outcomes, NOON)
        .status()
        .orElseThrow();
  }

  @Test
  void trialThatEndsInAWaitClosesTheBreaker() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ObservedCluster created = Clusters.after(bare, reconciler.plan(bare, NOON).plan().steps());
    ObservedCluster scaledDown = Clusters.withPods(withSpec(created, Clusters.spec(2)), 3, 3);
    CircuitBreakerConfig once =
        new CircuitBreakerConfig(
            1,
            CircuitBreakerConfig.DEFAULT.backoff(),
            CircuitBreakerConfig.DEFAULT.openDuration(),
            CircuitBreakerConfig.DEFAULT.maxOpenDuration());
    ReconcilePlanner strict = new ReconcilePlanner("test", once);
    Failure down = new Failure.NoResponse(FailureReason.TIMEOUT, "slow");
    ReconcileDecision first = strict.plan(scaledDown, NOON);
    ClusterStatus open =
        strict.complete(first, List.of(), NOON).status().orElseThrow().toBuilder()
            .breaker(first.breaker().failed(first.breaker().input(), down, NOON, once).next())
            .build();
    assertThat(open.breaker().state()).isInstanceOf(BreakerOpenState.class);

    Instant trial = NOON.plus(once.openDuration());
    ClusterStatus after =
        strict
            .complete(
                strict.plan(withStatus(scaledDown, open, 1, Map.of()), trial), List.of(), trial)
            .status()
            .orElseThrow();
    assertThat(after.breaker().isClean()).isTrue();
    assertThat(after.phaseReason()).contains("Removal of demo-0-2 is waiting");
  }

  @Test
  void repeatedDriftCorrectionEmitsOneEvent() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    List<WriteStep> steps = reconciler.plan(bare, NOON).plan().steps();
    ObservedCluster created = Clusters.after(bare, steps);
    WriteStep repair =
        steps.stream()
            .filter(step -> step.target().kind() == ObjectKind.SERVICE)
            .map(
                step ->
                    new WriteStep.Apply(
                        ((WriteStep.Apply) step).manifest(), Optional.of(Clusters.UID)))
            .findFirst()
            .orElseThrow();
    assertThat(EventFactory.of(repair, new ResourceVersion("7"), created))
        .isPresent()
        .isEqualTo(EventFactory.of(repair, new ResourceVersion("8"), created));
  }

  @Test
  @Tag("F114")
  void pausedClusterIsReportedAndNotChanged() {
    ClusterSpec paused =
        ClusterSpec.read(Clusters.specDocument(3).with("paused", JsonValue.of(true)));
    ObservedCluster observed = Clusters.bare(Clusters.resource(paused));
    ReconcileDecision decision = reconciler.plan(observed, NOON);
    assertThat(decision.plan().steps()).isEmpty();
    ClusterStatus status = reconciler.complete(decision, List.of(), NOON).status().orElseThrow();
    assertThat(status.phase()).contains(ClusterPhase.PAUSED);
    assertThat(status.condition(ConditionType.RECONCILIATION_PAUSED).orElseThrow().reason())
        .isEqualTo("ReconciliationPaused");
  }

  @Test
  void pausedClusterWithOpenBreakerIsPolled() {
    ClusterStatus open =
        reconcile(Clusters.bare(Clusters.resource(withXdr())), List.of(), NOON)
            .status()
            .orElseThrow();
    ClusterSpec paused =
        ClusterSpec.read(Clusters.specDocument(3).with("paused", JsonValue.of(true)));
    ObservedCluster observed = Clusters.bare(Clusters.resource(paused, 1, open));
    Instant trial = NOON.plus(Duration.ofMinutes(30));
    assertThat(reconcile(observed, List.of(), NOON.plusSeconds(5)).requeue().at())
        .contains(NOON.plusSeconds(65));
    assertThat(reconcile(observed, List.of(), trial).requeue().at().orElseThrow()).isAfter(trial);
  }

  @Test
  void applyNeverLowersTheReplicaCount() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(5)));
    ObservedCluster five = Clusters.after(bare, reconciler.plan(bare, NOON).plan().steps());
    for (int size = 1; size < 5; size++) {
      ReconcileDecision decision = reconciler.plan(withSpec(five, Clusters.spec(size)), NOON);
      for (WriteStep step : decision.plan().steps()) {
        if (step instanceof WriteStep.Apply apply
            && apply.target().kind() == ObjectKind.STATEFUL_SET) {
          assertThat(apply.manifest().body().at("spec", "replicas").flatMap(JsonValue::asInteger))
              .contains(5);
        }
      }
    }
  }

  @Test
  void doesNotUpdateObjectsOfAnotherOwner() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ObservedCluster created = Clusters.after(bare, reconciler.plan(bare, NOON).plan().steps());
    ClusterResource other =
        new ClusterResource(
            Clusters.KEY,
            new io.acko.domain.spec.Uid("uid-other"),
            new ResourceVersion("100"),
            1,
            false,
            created.resource().finalizers(),
            created.resource().annotations(),
            Clusters.spec(3),
            ClusterStatus.NONE);
    ObservedCluster recreated =
        ObservedCluster.of(
                other, created.objects(), created.pods(), created.kubernetes().seenUpTo())
            .withNodes(created.aerospike().nodes());
    for (WriteStep step : reconciler.plan(recreated, NOON).plan().steps()) {
      assertThat(((WriteStep.Apply) step).expected())
          .describedAs("the UID of a foreign object is not used")
          .isEmpty();
    }
  }

  private ClusterSpec withXdr() {
    JsonObject config = Clusters.config().with("xdr", JsonObject.EMPTY);
    return ClusterSpec.read(Clusters.specDocument(3).with("aerospikeConfig", config));
  }

  private ClusterPhase phase(ObservedCluster observed) {
    return reconcile(observed, List.of(), NOON).status().orElseThrow().phase().orElseThrow();
  }

  private ReconcileResult reconcile(
      ObservedCluster observed, List<StepOutcome> outcomes, Instant at) {
    return reconciler.complete(reconciler.plan(observed, at), outcomes, at);
  }

  private static List<StepOutcome> done(ReconcileDecision decision) {
    List<StepOutcome> outcomes = new ArrayList<>();
    decision
        .plan()
        .steps()
        .forEach(step -> outcomes.add(new StepOutcome.Done(new ResourceVersion("300"))));
    return outcomes;
  }

  private static ObservedCluster withSpec(ObservedCluster observed, ClusterSpec spec) {
    return replace(observed, Clusters.resource(spec, 2, observed.resource().status()));
  }

  private static ObservedCluster withStatus(
      ObservedCluster observed,
      ClusterStatus status,
      long generation,
      Map<String, String> annotations) {
    return replace(
        observed, Clusters.resource(observed.resource().spec(), generation, status, annotations));
  }

  private static ObservedCluster replace(ObservedCluster observed, ClusterResource resource) {
    return ObservedCluster.of(
            resource, observed.objects(), observed.pods(), observed.kubernetes().seenUpTo())
        .withNodes(observed.aerospike().nodes());
  }
}
