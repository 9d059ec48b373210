package io.acko.domain.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.breaker.BreakerCloseCause;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.breaker.CircuitBreakerEvent;
import io.acko.domain.breaker.CircuitBreakerState;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.breaker.ReconcileInputHash;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.PdbClosing;
import io.acko.domain.plan.PlannedStep;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.ReconcilePlan;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.Requeue;
import io.acko.domain.plan.Retry;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteRetries;
import io.acko.domain.plan.WriteRetry;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ComputationCache;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What follows from the outcomes of a plan's steps. Each row sets up the plan itself, in a stable
 * cluster. {@link OutcomeEvaluatorTest} uses the plans of the real planner.
 */
class OutcomeEvaluatorRulesTest {
  private static final Instant NOW = Clusters.NOON;
  private static final CircuitBreakerConfig CONFIG = CircuitBreakerConfig.DEFAULT;
  private static final ReconcileInputHash INPUT = new ReconcileInputHash("input");
  private static final ObjectNames NAMES = new ObjectNames(Clusters.KEY);
  private static final String POD = "demo-0-0";
  private static final WritePrecondition SEEN =
      new WritePrecondition(new Uid("uid-" + POD), new ResourceVersion("150"));

  private static final PlannedStep CONFIG_MAP = required(update(NAMES.configMap(0)));
  private static final PlannedStep SERVICE = required(update(NAMES.headlessService()));
  private static final PlannedStep PDB =
      new PlannedStep(update(NAMES.disruptionBudget()), PlannedStep.Role.PROTECTIVE, List.of());
  private static final PlannedStep MONITOR =
      new PlannedStep(update(NAMES.serviceMonitor()), PlannedStep.Role.MONITORING, List.of());
  private static final PlannedStep GATE =
      new PlannedStep(
          new WriteStep.SetReadinessGate(POD, true, "Joined", "", NOW, SEEN.uid()),
          PlannedStep.Role.PROTECTIVE,
          List.of());
  private static final PlannedStep FENCE =
      required(
          new WriteStep.Annotate(
              new ObjectRef(ObjectKind.POD, POD), ObjectNames.FENCED_VERSION, "150", SEEN));
  private static final PlannedStep SET_CONFIG =
      required(
          new WriteStep.SendInfoCommands(
              NAMES.self(), TestCluster.stable(1).observed().servers(), List.of()));
  private static final PlannedStep RESTART =
      required(new WriteStep.RestartPod(POD, SEEN, "changed", WriteStep.RemovalMethod.DELETE));

  private static final Failure INVALID =
      new Failure.Rejected(FailureReason.REJECTED_BY_API_SERVER, "invalid port");
  private static final Failure SERVER_ERROR =
      new Failure.Rejected(FailureReason.API_SERVER_ERROR, "etcd is down");
  private static final Failure CRASH =
      new Failure.PodFailed(FailureReason.REJECTED_BY_AEROSPIKE, "unknown setting");

  private static final StepOutcome DONE = new StepOutcome.Done(new ResourceVersion("900"));
  private static final StepOutcome UNCHANGED = new StepOutcome.Unchanged();
  private static final StepOutcome CONFLICT = new StepOutcome.Conflict("modified");
  private static final StepOutcome DEFERRED =
      new StepOutcome.Deferred("no response", Duration.ofSeconds(3));
  private static final StepOutcome TRANSIENT = new StepOutcome.Failed(SERVER_ERROR);
  private static final StepOutcome TIMEOUT =
      new StepOutcome.Failed(new Failure.NoResponse(FailureReason.TIMEOUT, "no response"));
  private static final StepOutcome PERMANENT = new StepOutcome.Failed(INVALID);
  private static final StepOutcome RETRY_AFTER =
      new StepOutcome.Failed(new Failure.Throttled("busy", Optional.of(Duration.ofSeconds(7))));

  private static final DynamicConfigRollout REJECTED_ROLLOUT =
      rollout(0)
          .withStage(DynamicConfigRollout.Stage.RESTORING)
          .withRejected(new TreeMap<>(Map.of(POD, "error")));

  private final Reconcile reconcile = new Reconcile();

  static Stream<Arguments> breakerRows() {
    return Stream.of(
        row("nothing to do", r -> r.failures(3), "closed 0"),
        row("a write succeeds", r -> r.failures(3).ran(CONFIG_MAP, DONE), "closed 0"),
        row("a transient failure", r -> r.ran(CONFIG_MAP, TRANSIENT), "closed 1"),
        row(
            "two transient failures in one plan",
            r -> r.ran(CONFIG_MAP, TRANSIENT).ran(SERVICE, TRANSIENT),
            "closed 1"),
        row(
            "a transient failure during a backoff",
            r -> r.backingOff().ran(PDB, TRANSIENT),
            "closed 3"),
        row(
            "the tenth transient failure",
            r -> r.failures(9).ran(CONFIG_MAP, TRANSIENT),
            "ConsecutiveFailures 10"),
        row(
            "the tenth failure, while other work goes on",
            r -> r.failures(9).ran(CONFIG_MAP, TRANSIENT).ran(SERVICE, DONE).hasWorkAfter(SERVICE),
            "closed 10"),
        row(
            "the tenth failure, on which all work depends",
            r -> r.failures(9).ran(CONFIG_MAP, TRANSIENT).hasWorkAfter(CONFIG_MAP),
            "ConsecutiveFailures 10"),
        row(
            "the threshold of the spec",
            r ->
                r.spec("{circuitBreaker: {failureThreshold: 4}}")
                    .failures(3)
                    .ran(CONFIG_MAP, TRANSIENT),
            "ConsecutiveFailures 4"),
        row("a permanent failure", r -> r.ran(CONFIG_MAP, PERMANENT), "PermanentError 10"),
        row(
            "a permanent failure after a transient one",
            r -> r.ran(SERVICE, TRANSIENT).ran(CONFIG_MAP, PERMANENT),
            "PermanentError 10"),
        row(
            "a permanent failure during a backoff",
            r -> r.backingOff().ran(CONFIG_MAP, PERMANENT),
            "PermanentError 10"),
        row(
            "a permanent failure, while other work goes on",
            r -> r.ran(CONFIG_MAP, PERMANENT).ran(SERVICE, DONE).hasWorkAfter(SERVICE),
            "PermanentError 10"),
        row(
            "an invalid spec",
            r -> r.mode(new ReconcileMode.Invalid(INVALID)),
            "PermanentError 10"),
        row("a wait", r -> r.waitsFor(Reason.RESTORING_PODS), "closed 0"),
        row("a wait without a retry", r -> r.failures(3).awaitsCanary(), "closed 3"),
        row(
            "a retry succeeds during a wait",
            r -> r.retries(SERVICE, TRANSIENT).ran(SERVICE, DONE).awaitsCanary(),
            "closed 0"),
        row(
            "only another write succeeds during a wait",
            r -> r.retries(SERVICE, TRANSIENT).ran(PDB, DONE).awaitsCanary(),
            "closed 3"),
        row(
            "a write without a response has taken effect",
            r -> r.retries(SERVICE, TIMEOUT).awaitsCanary(),
            "closed 0"),
        row(
            "a restart without a response must wait",
            r -> r.retries(RESTART, TIMEOUT).awaitsCanary(),
            "closed 3"),
        row("a failed preflight has passed", r -> r.preflightFailed().awaitsCanary(), "closed 0"),
        row("a failed preflight runs again", r -> r.preflightFailed().untested(), "closed 1"),
        row(
            "a trial has not read back a rejected value",
            r -> r.trial().valueRejected(),
            "half-open 10"),
        row(
            "a write fails during a trial's rollback",
            r -> r.trial().valueRejected().ran(PDB, TRANSIENT),
            "half-open 10"),
        row(
            "a write fails during the first rollback",
            r -> r.valueRejected().ran(PDB, TRANSIENT),
            "closed 1"),
        row("a conflict", r -> r.failures(3).ran(CONFIG_MAP, CONFLICT), "closed 3"),
        row("a deferred step", r -> r.failures(3).ran(CONFIG_MAP, DEFERRED), "closed 3"),
        row("429 with Retry-After", r -> r.failures(3).ran(CONFIG_MAP, RETRY_AFTER), "closed 3"),
        row(
            "a monitoring object is rejected",
            r -> r.failures(3).ran(MONITOR, PERMANENT),
            "closed 0"),
        row(
            "a monitoring object is postponed",
            r -> r.failures(3).postponed(MONITOR, TRANSIENT),
            "closed 0"),
        row(
            "the failed write is postponed",
            r -> r.failures(3).postponed(CONFIG_MAP, TRANSIENT),
            "closed 3"),
        row(
            "a throttled write is postponed",
            r -> r.failures(3).postponed(CONFIG_MAP, RETRY_AFTER),
            "closed 3"),
        row("a failure while paused", r -> r.failures(3).paused().ran(PDB, PERMANENT), "closed 3"),
        row("a failure while open", r -> r.open().ran(PDB, TRANSIENT), "PermanentError 10"),
        row("a success while open", r -> r.open().ran(PDB, DONE), "PermanentError 10"),
        row("a trial succeeds", r -> r.trial().ran(CONFIG_MAP, DONE), "closed 0"),
        row("a trial fails", r -> r.trial().ran(CONFIG_MAP, PERMANENT), "PermanentError 11"),
        row("a trial conflicts", r -> r.trial().ran(CONFIG_MAP, CONFLICT), "half-open 10"),
        row(
            "a trial postpones the failed write",
            r -> r.trial().postponed(CONFIG_MAP, TRANSIENT),
            "half-open 10"),
        row("a trial ends in a wait", r -> r.trial().waitsFor(Reason.RESTORING_PODS), "closed 0"),
        row(
            "a trial waits for its preflight",
            r -> r.trial().waitsFor(Reason.PREFLIGHT_RUNNING),
            "half-open 10"),
        row(
            "a trial's restart is about to start",
            r -> r.trial().restartRecorded(59),
            "half-open 10"),
        row("a trial's restart does not start", r -> r.trial().restartRecorded(60), "closed 0"));
  }

  @ParameterizedTest(name = "{0}: {2}")
  @MethodSource("breakerRows")
  void updatesTheBreaker(String name, UnaryOperator<Reconcile> given, String expected) {
    CircuitBreakerState state = given.apply(reconcile).status().breaker().state();

    String shown =
        switch (state) {
          case BreakerClosedState _ -> "closed";
          case BreakerHalfOpenState _ -> "half-open";
          case BreakerOpenState open -> open.cause().text();
        };
    assertThat(shown + " " + state.failures()).isEqualTo(expected);
  }

  /** Who decides when a write is tried again. */
  enum Timer {
    /** The breaker has counted the failure, and the write waits for the breaker's backoff. */
    BREAKER,
    /** The breaker has counted the failure, but the write has a delay of its own. */
    OWN_DELAY,
    /** The breaker has not counted the attempt. */
    NOT_COUNTED,
    /** The write needs no timer. */
    NONE
  }

  static Stream<Arguments> retryRows() {
    return Stream.of(
        row(
            "a failure starts a backoff",
            r -> r.failures(3).ran(CONFIG_MAP, TRANSIENT),
            Timer.BREAKER),
        row(
            "a failure during a backoff",
            r -> r.backingOff().ran(CONFIG_MAP, TRANSIENT),
            Timer.OWN_DELAY),
        row(
            "a protective write fails during a backoff",
            r -> r.backingOff().ran(PDB, TRANSIENT),
            Timer.BREAKER),
        row("a failure opens the breaker", r -> r.ran(CONFIG_MAP, PERMANENT), Timer.NONE),
        row("a protective write opens the breaker", r -> r.ran(PDB, PERMANENT), Timer.NOT_COUNTED),
        row(
            "a protective write fails while open",
            r -> r.open().ran(PDB, TRANSIENT),
            Timer.NOT_COUNTED),
        row(
            "a protective write fails while paused",
            r -> r.paused().ran(PDB, TRANSIENT),
            Timer.NOT_COUNTED),
        row("a conflict", r -> r.ran(CONFIG_MAP, CONFLICT), Timer.NOT_COUNTED),
        row("a monitoring object fails", r -> r.ran(MONITOR, TRANSIENT), Timer.NOT_COUNTED),
        row("a write is postponed", r -> r.postponed(CONFIG_MAP, TRANSIENT), Timer.OWN_DELAY),
        row(
            "a write is postponed, and the backoff blocks the spec",
            r -> r.backingOff().blocked().postponed(CONFIG_MAP, TRANSIENT),
            Timer.NONE));
  }

  @ParameterizedTest(name = "{0}: {2}")
  @MethodSource("retryRows")
  void schedulesTheRetryOfAWrite(String name, UnaryOperator<Reconcile> given, Timer expected) {
    ReconcileResult result = given.apply(reconcile).evaluate();

    assertThat(timer(result)).isEqualTo(expected);
    if (expected != Timer.NONE) {
      assertThat(result.requeue().at().orElseThrow())
          .isBeforeOrEqualTo(result.retries().nextAttempt(NOW).at().orElseThrow());
    }
  }

  private static Timer timer(ReconcileResult result) {
    if (result.retries().all().isEmpty()) {
      return Timer.NONE;
    }
    Optional<Instant> due = result.retries().all().getFirst().breakerBackoff();
    if (due.isEmpty()) {
      return Timer.NOT_COUNTED;
    }
    BreakerClosedState breaker =
        (BreakerClosedState) result.status().orElseThrow().breaker().state();
    return due.equals(breaker.nextAttempt()) ? Timer.BREAKER : Timer.OWN_DELAY;
  }

  static Stream<Arguments> protectionRows() {
    String current = NAMES.disruptionBudget() + ": etcd is down";
    return Stream.of(
        row("fails while paused", r -> r.paused().ran(PDB, TRANSIENT), current),
        row("fails while open", r -> r.open().ran(PDB, TRANSIENT), current),
        row("fails during a backoff", r -> r.backingOff().ran(PDB, TRANSIENT), current),
        row("fails, which the breaker reports", r -> r.ran(PDB, TRANSIENT), ""),
        row(
            "another write fails during a backoff",
            r -> r.backingOff().ran(CONFIG_MAP, TRANSIENT),
            ""),
        row("a readiness gate fails during a backoff", r -> r.backingOff().ran(GATE, DEFERRED), ""),
        row("fails again", r -> r.degraded().ran(PDB, TRANSIENT), "earlier"),
        row("fails again while paused", r -> r.degraded().paused().ran(PDB, TRANSIENT), current),
        row("is postponed", r -> r.degraded().postponed(PDB, TRANSIENT), "earlier"),
        row(
            "is postponed while paused",
            r -> r.degraded().paused().postponed(PDB, TRANSIENT),
            "earlier"),
        row("succeeds", r -> r.degraded().ran(PDB, DONE), ""),
        row("is no longer needed", r -> r.degraded().postponed(CONFIG_MAP, TRANSIENT), ""));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("protectionRows")
  void reportsAProtectiveWriteThat(String name, UnaryOperator<Reconcile> given, String message) {
    Optional<Problem> problem = given.apply(reconcile).status().problem(Reason.PROTECTION_DEGRADED);

    assertThat(problem.map(Problem::message).orElse("")).isEqualTo(message);
  }

  static Stream<Arguments> completionRows() {
    PlannedStep afterPdb =
        new PlannedStep(CONFIG_MAP.step(), PlannedStep.Role.REQUIRED, List.of(PDB.step()));
    return Stream.of(
        row("nothing to do", r -> r, true),
        row("a write changes an object", r -> r.ran(CONFIG_MAP, DONE), false),
        row("a write changes nothing", r -> r.ran(CONFIG_MAP, UNCHANGED), true),
        row("a write conflicts", r -> r.ran(CONFIG_MAP, CONFLICT), false),
        row("a write is deferred", r -> r.ran(CONFIG_MAP, DEFERRED), false),
        row("a monitoring object is written", r -> r.ran(MONITOR, DONE), true),
        row("a monitoring object is deferred", r -> r.ran(MONITOR, DEFERRED), true),
        row("a readiness gate is set", r -> r.ran(GATE, DONE), true),
        row("the PDB is updated", r -> r.ran(PDB, DONE), true),
        row("the PDB is updated for a restart", r -> r.restartRecorded(0).ran(PDB, DONE), false),
        row("the PDB conflicts", r -> r.ran(PDB, CONFLICT), true),
        row(
            "the PDB conflicts, so a write is skipped",
            r -> r.ran(PDB, CONFLICT).skipped(afterPdb),
            false));
  }

  @ParameterizedTest(name = "{0}: {2}")
  @MethodSource("completionRows")
  void isCompletedOnlyIfTheObservationIsStillTrue(
      String name, UnaryOperator<Reconcile> given, boolean completed) {
    assertThat(given.apply(reconcile).status().phase().orElseThrow() == ClusterPhase.COMPLETED)
        .isEqualTo(completed);
  }

  @Test
  void showsADeferredStepAsAWait() {
    assertThat(reconcile.ran(SET_CONFIG, DEFERRED).status().phaseReason()).contains("no response");
  }

  static Stream<Arguments> acceptanceRows() {
    return Stream.of(
        row("a write succeeds", r -> r.ran(CONFIG_MAP, DONE), true),
        row("a transient failure", r -> r.ran(CONFIG_MAP, TRANSIENT), true),
        row("a permanent failure", r -> r.ran(CONFIG_MAP, PERMANENT), false),
        row(
            "a monitoring object is rejected",
            r -> r.ran(CONFIG_MAP, DONE).ran(MONITOR, PERMANENT),
            true),
        row("the spec was not checked", r -> r.paused(), false));
  }

  /** The operator restores deleted objects from the accepted spec, so that spec must be usable. */
  @ParameterizedTest(name = "{0}: {2}")
  @MethodSource("acceptanceRows")
  void acceptsTheSpecUnlessItIsRejected(
      String name, UnaryOperator<Reconcile> given, boolean accepted) {
    assertThat(given.apply(reconcile).status().lastValidSpec().isPresent()).isEqualTo(accepted);
  }

  /** The stored state has 1 attempt, the state for any outcome 2, and the state for a success 3. */
  static Stream<Arguments> stateRows() {
    StepOutcome rejected =
        new StepOutcome.Deferred("error", Duration.ofSeconds(3), /* rejected= */ true);
    return Stream.of(
        row("all steps succeed", r -> r.ran(SET_CONFIG, DONE), 3),
        row("only an optional step fails", r -> r.ran(SET_CONFIG, DONE).ran(MONITOR, TRANSIENT), 3),
        row("a write fails", r -> r.ran(CONFIG_MAP, TRANSIENT), 2),
        row(
            "a write fails, but the fence is written",
            r -> r.ran(FENCE, DONE).ran(CONFIG_MAP, TRANSIENT),
            3),
        row("the fence conflicts", r -> r.ran(FENCE, CONFLICT), 2),
        row("a node rejects a command", r -> r.ran(SET_CONFIG, rejected), 2),
        row("a node does not answer a command", r -> r.ran(SET_CONFIG, DEFERRED), 1));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("stateRows")
  void persistsTheStateThatMatchesTheOutcome(
      String name, UnaryOperator<Reconcile> given, int attempts) {
    reconcile.cluster.operatorState(withAttempts(1));
    reconcile.stateAlways = withAttempts(2);
    reconcile.stateOnSuccess = withAttempts(3);

    assertThat(given.apply(reconcile).status().operatorState()).isEqualTo(withAttempts(attempts));
  }

  private PersistedOperatorState withAttempts(int attempts) {
    return reconcile.cluster.operatorState().withDynamicConfig(Optional.of(rollout(attempts)));
  }

  private static DynamicConfigRollout rollout(int attempts) {
    return new DynamicConfigRollout(
        "hash",
        DynamicConfigRollout.Stage.APPLYING,
        attempts,
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        NOW);
  }

  static Stream<Arguments> rejectionRows() {
    ReconcileMode fails = new ReconcileMode.Invalid(REJECTED_ROLLOUT.rejection().orElseThrow());
    StepOutcome refused = new StepOutcome.Deferred("stuck", Duration.ZERO, /* rejected= */ true);
    return Stream.of(
        row("the breaker records it", r -> r.mode(fails), "RESTORED [error]"),
        row(
            "another failure opens the breaker",
            r -> r.mode(new ReconcileMode.Invalid(INVALID)),
            "RESTORING [error]"),
        row(
            "the preflight of a newer spec fails",
            r -> r.spec("{size: 4}").mode(new ReconcileMode.Invalid(CRASH)),
            "RESTORING [error]"),
        row("the rollback is refused", r -> r.ran(SET_CONFIG, refused), "RESTORING [error]"),
        row("a new spec is accepted", r -> r.spec("{size: 4}"), "RESTORING []"));
  }

  @ParameterizedTest(name = "{0}: {2}")
  @MethodSource("rejectionRows")
  void keepsARejectedValueForTheNextTrial(
      String name, UnaryOperator<Reconcile> given, String expected) {
    reconcile.cluster.reconcile();
    DynamicConfigRollout stored =
        given
            .apply(reconcile.valueRejected())
            .status()
            .operatorState()
            .dynamicConfig()
            .orElseThrow();

    assertThat(stored.stage() + " " + stored.rejected().values()).isEqualTo(expected);
  }

  static Stream<Arguments> eventRows() {
    ReconcileInputHash former = new ReconcileInputHash("former");
    ReconcileMode crashed = new ReconcileMode.Invalid(CRASH);
    return Stream.of(
        events("nothing happens", r -> r),
        events("a write changes nothing", r -> r.ran(PDB, UNCHANGED)),
        events(
            "only one write succeeds",
            r -> r.ran(CONFIG_MAP, CONFLICT).ran(PDB, DONE),
            "PDBUpdated"),
        events(
            "the first pod restarts",
            r -> r.restartRecorded(0).ran(RESTART, DONE),
            "RollingRestartStarted",
            "PodColdRestarted"),
        events("a transient failure", r -> r.ran(CONFIG_MAP, TRANSIENT), "ReconcileError"),
        events("a permanent failure", r -> r.ran(CONFIG_MAP, PERMANENT), "PermanentError"),
        events("a trial succeeds", r -> r.trial(), "CircuitBreakerReset"),
        events(
            "a forced retry is rejected again",
            r -> r.forcedAfter(INVALID, INPUT).ran(CONFIG_MAP, PERMANENT),
            "CircuitBreakerReset",
            "PermanentError"),
        events("a pod fails again", r -> r.wasOpen(CRASH, INPUT).mode(crashed)),
        events(
            "a pod fails after another failure",
            r -> r.wasOpen(INVALID, INPUT).mode(crashed),
            "PermanentError"),
        events(
            "a pod fails again with a new spec",
            r -> r.wasOpen(CRASH, former).mode(crashed),
            "PermanentError"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("eventRows")
  void reportsWhatHappened(String name, UnaryOperator<Reconcile> given, List<String> reasons) {
    assertThat(given.apply(reconcile).evaluate().events())
        .extracting(ClusterEvent::reason)
        .isEqualTo(reasons);
  }

  @Test
  void reportsASkippedPreflightOnceForAllRacks() {
    reconcile.spec("{image: aerospike:ce-8.1.2.0}");
    reconcile.cluster.podNames().forEach(pod -> reconcile.cluster.pod(pod).down("Evicted"));
    reconcile.cluster.status(ClusterStatus.NONE);
    reconcile
        .ran(required(update(NAMES.statefulSet(0))), DONE)
        .ran(required(update(NAMES.statefulSet(1))), DONE);

    assertThat(reconcile.evaluate().events())
        .extracting(ClusterEvent::reason)
        .containsOnlyOnce("PreflightSkipped");
  }

  @Test
  void aForcedRetryIsKeptForTheEndOfAPause() {
    reconcile.cluster.annotate(ForceRetryAnnotation.ANNOTATION, "true");

    assertThat(reconcile.evaluate().usedTokens()).hasSize(1);
    assertThat(reconcile.paused().evaluate().usedTokens()).isEmpty();
  }

  @Test
  void aMinorChangeOfTheStatusIsWrittenLater() {
    ClusterStatus written = reconcile.status();
    reconcile.cluster.status(written.toBuilder().operatorVersion("older").build());

    ReconcileResult result = reconcile.evaluate();

    assertThat(result.status()).isEmpty();
    assertThat(result.requeue()).isEqualTo(Requeue.at(NOW.plusSeconds(15)));
  }

  @Test
  void anUnchangedStatusNeedsNoEarlyReconcile() {
    ClusterStatus written = reconcile.status();
    reconcile.cluster.status(written);

    ReconcileResult result = reconcile.evaluate();

    assertThat(result.status()).contains(written);
    assertThat(result.requeue())
        .isEqualTo(Requeue.at(NOW.plus(RequeueCalculator.STABLE_POLL_INTERVAL)));
  }

  @Test
  void aDeletedClusterIsReconciledAgainOnlyToRetryAWrite() {
    reconcile.cluster.deleting();
    reconcile.mode(new ReconcileMode.Deleting(List.of()));
    assertThat(reconcile.evaluate().status()).isEmpty();
    assertThat(reconcile.evaluate().requeue()).isEqualTo(Requeue.ON_CHANGE);

    reconcile.postponed(CONFIG_MAP, TRANSIENT);
    assertThat(reconcile.evaluate().requeue()).isEqualTo(Requeue.at(NOW.plusSeconds(2)));

    reconcile.cluster.later(Duration.ofSeconds(2));
    assertThat(reconcile.evaluate().requeue().at()).as("the backoff has just ended").isPresent();
  }

  @Test
  void aClusterThatDeletionProtectionKeepsRunningHasAFullStatus() {
    reconcile.spec("{lifecycle: {deletionProtection: true}}").cluster.deleting();
    WaitReason wait = new WaitReason(Reason.DEFERRED, "protected", Optional.empty());

    ClusterStatus status = reconcile.mode(new ReconcileMode.Deleting(List.of(wait))).status();

    assertThat(status.phase()).contains(ClusterPhase.DELETING);
    assertThat(status.health()).isEqualTo("3/3");
  }

  private static Arguments row(String name, UnaryOperator<Reconcile> given, Object expected) {
    return arguments(name, given, expected);
  }

  private static Arguments events(String name, UnaryOperator<Reconcile> given, String... reasons) {
    return row(name, given, List.of(reasons));
  }

  private static WriteStep update(ObjectRef target) {
    return new WriteStep.Apply(
        new Manifest(target, JsonObject.EMPTY), Optional.of(new Uid("uid-" + target)));
  }

  private static PlannedStep required(WriteStep step) {
    return new PlannedStep(step, PlannedStep.Role.REQUIRED, List.of());
  }

  /** Builds a decision and its outcomes. At first the spec is applied, and the plan is empty. */
  private static final class Reconcile {
    private final TestCluster cluster = TestCluster.stable(3);
    private final List<PlannedStep> planned = new ArrayList<>();
    private final List<StepOutcome> outcomes = new ArrayList<>();
    private final List<WriteRetry> postponed = new ArrayList<>();
    private final List<List<WriteStep>> unfinishedWork = new ArrayList<>();
    private final List<CircuitBreakerEvent> events = new ArrayList<>();
    private WriteRetries retries = WriteRetries.NONE;
    private boolean isTested = true;
    private ReconcileMode mode = new ReconcileMode.Active(List.of());
    private CircuitBreaker breaker = new CircuitBreaker(BreakerClosedState.CLEAN, INPUT, 0);
    private PersistedOperatorState stateAlways = cluster.operatorState();
    private PersistedOperatorState stateOnSuccess = stateAlways;

    Reconcile spec(String fields) {
      cluster.withUnappliedSpec(
          ClusterSpec.read(cluster.spec().document().overlaidBy(Doc.of(fields))));
      return this;
    }

    Reconcile ran(PlannedStep step, StepOutcome outcome) {
      planned.add(step);
      outcomes.add(outcome);
      return this;
    }

    Reconcile skipped(PlannedStep step) {
      planned.add(step);
      return this;
    }

    /** Leaves out a write because its last attempt had this outcome. It is due in 2 seconds. */
    Reconcile postponed(PlannedStep step, StepOutcome last) {
      Instant due = NOW.plusSeconds(2);
      WriteRetry retry =
          new WriteRetry(
              new ReconcilePlan.Attempt(step, last), new Retry(1, NOW, due, NOW), Optional.empty());
      postponed.add(retry.hasFailed() ? retry.countedUntil(due) : retry);
      return this;
    }

    /** Adds work for a later reconcile that depends only on this step. */
    Reconcile hasWorkAfter(PlannedStep step) {
      unfinishedWork.add(List.of(step.step()));
      return this;
    }

    Reconcile mode(ReconcileMode value) {
      mode = value;
      return this;
    }

    /** Sets three earlier failures of this write, whose backoff has just ended. */
    Reconcile retries(PlannedStep step, StepOutcome last) {
      retries = retries.withWrites(List.of(postponed(step, last).postponed.removeLast()));
      return failures(3);
    }

    Reconcile preflightFailed() {
      Failure failure = new Failure.PodFailed(FailureReason.IMAGE_PULL_FAILED, "no such image");
      breaker = breaker.failed(INPUT, failure, NOW.minusSeconds(60), CONFIG).next();
      return this;
    }

    Reconcile untested() {
      isTested = false;
      return waitsFor(Reason.PREFLIGHT_RUNNING);
    }

    Reconcile awaitsCanary() {
      return waitsFor(Reason.AWAITING_CANARY_APPROVAL);
    }

    Reconcile valueRejected() {
      stateAlways = stateAlways.withDynamicConfig(Optional.of(REJECTED_ROLLOUT));
      stateOnSuccess = stateAlways;
      return this;
    }

    Reconcile paused() {
      return mode(new ReconcileMode.Paused());
    }

    Reconcile blocked() {
      return mode(new ReconcileMode.BreakerBlocked(NOW.plusSeconds(4)));
    }

    Reconcile waitsFor(Reason reason) {
      return mode(
          new ReconcileMode.Active(List.of(new WaitReason(reason, "waiting", Optional.empty()))));
    }

    /** Sets earlier transient failures whose backoff has just ended. */
    Reconcile failures(int count) {
      return closed(count, NOW);
    }

    /** Sets three earlier failures whose backoff has not ended. */
    Reconcile backingOff() {
      return closed(3, NOW.plusSeconds(4));
    }

    private Reconcile closed(int failures, Instant next) {
      breaker =
          new CircuitBreaker(
              BreakerClosedState.after(failures, Optional.of(next), Set.of(), "earlier"), INPUT, 0);
      return this;
    }

    Reconcile open() {
      breaker = breaker.failed(INPUT, INVALID, NOW, CONFIG).next();
      return blocked();
    }

    Reconcile trial() {
      CircuitBreaker open =
          breaker.failed(INPUT, INVALID, NOW.minus(Duration.ofHours(1)), CONFIG).next();
      breaker = open.permit(INPUT, Optional.empty(), NOW, CONFIG).breaker();
      return this;
    }

    /** Stores an open breaker in the status, which this reconcile has closed for a retry. */
    Reconcile wasOpen(Failure failure, ReconcileInputHash input) {
      CircuitBreaker stored = CircuitBreaker.NEW.failed(input, failure, NOW, CONFIG).next();
      cluster.status(cluster.status().toBuilder().breaker(stored).build());
      return this;
    }

    Reconcile forcedAfter(Failure failure, ReconcileInputHash input) {
      events.add(new CircuitBreakerEvent.Reset(BreakerCloseCause.FORCED, 1));
      return wasOpen(failure, input);
    }

    /** Stores a report, with the message "earlier", that a protective write has failed. */
    Reconcile degraded() {
      Problem problem = new Problem(Reason.PROTECTION_DEGRADED, "earlier");
      cluster.status(cluster.status().toBuilder().problems(List.of(problem)).build());
      return this;
    }

    Reconcile restartRecorded(int secondsAgo) {
      Disruption restart =
          new Disruption(
              new DisruptionType.Restart(RestartReason.CONFIG_CHANGED),
              new TreeMap<>(Map.of(POD, SEEN.uid())),
              /* wasReady= */ true,
              TestCluster.KEY,
              NOW.minusSeconds(secondsAgo));
      stateAlways = stateAlways.withJournal(journal -> journal.withRecorded(restart));
      stateOnSuccess = stateAlways;
      return this;
    }

    ReconcileResult evaluate() {
      ReconcileDecision decision =
          new ReconcileDecision(
              cluster.observed(),
              mode,
              /* specAccepted= */ isTested && mode instanceof ReconcileMode.Active,
              new ReconcilePlan(planned, postponed, unfinishedWork),
              retries,
              breaker,
              events,
              stateAlways,
              stateOnSuccess,
              /* warnings= */ List.of(),
              cluster.now(),
              new PdbClosing.Unknown());
      return new OutcomeEvaluator("test", CONFIG, ReconcileDelays.DEFAULT)
          .evaluate(decision, outcomes, cluster.now(), new ComputationCache());
    }

    ClusterStatus status() {
      return evaluate().status().orElseThrow();
    }
  }
}
