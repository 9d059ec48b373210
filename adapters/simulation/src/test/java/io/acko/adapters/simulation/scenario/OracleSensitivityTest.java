package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.scenario.Scenario.SetupHook;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.Statuses;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.StepOutcome;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that every oracle detects a bug injected for it. */
@Tag("nightly")
@Tag("planted-bugs")
class OracleSensitivityTest {

  @Test
  void nothingIsFoundWithoutAFault() {
    assertThat(found(InjectedBug.NONE, SetupHook.NONE)).isEmpty();
  }

  @Test
  void detectsFakedWrite() {
    assertThat(found(InjectedBugs.fakingWrites(Kinds.STATEFUL_SET))).contains("ConvergenceOracle");
  }

  @Test
  void detectsWriteWhileIdle() {
    assertThat(found(env -> InjectedBugs.touchEveryMinute(env, Kinds.SERVICE, "demo")))
        .contains("IdempotenceOracle");
  }

  @Test
  void detectsBreakerThatNeverOpens() {
    assertThat(found(InjectedBugs.alteringStatus(InjectedBugs::neverOpen)))
        .contains("PermanentFailureOracle");
  }

  @Test
  void detectsFailureCountedTwice() {
    assertThat(
            found(
                InjectedBugs.alteringStatus(InjectedBugs::countingDouble),
                failing(ApiFault.serverError())))
        .contains("TransientFailureOracle");
  }

  @Test
  void detectsLateTrialAfterTransientFailures() {
    SetupHook opensAtOnce =
        env -> {
          env.user().spec().breaker(JsonObject.build().put("failureThreshold", 1).build());
          env.writeRejections().reject(Kinds.STATEFUL_SET, ApiFault.serverError(), 1);
        };

    assertThat(found(InjectedBugs.alteringStatus(InjectedBugs::postponingTrials), opensAtOnce))
        .contains("TransientFailureOracle");
  }

  @Test
  void detectsConflictCountedAsFailure() {
    assertThat(found(InjectedBugs.countingConflicts(), failing(ApiFault.conflict())))
        .contains("TransientFailureOracle");
    assertThat(found(InjectedBug.NONE, failing(ApiFault.conflict()))).isEmpty();
  }

  @Test
  @Tag("B083")
  void detectsIgnoredInputChange() {
    assertThat(found(InjectedBugs.ignoringChanges())).contains("BreakerExitOracle");
  }

  @Test
  void detectsWriteToForeignObject() {
    SetupHook forbiddenWrite =
        env -> {
          ObjectKey theirs =
              new ObjectKey(Kinds.SERVICE, SimulationEnvironment.CLUSTER.namespace(), "theirs");
          env.kubernetes().store().create(StoreWriter.USER, theirs, JsonObject.EMPTY);
          InjectedBugs.touchEveryMinute(env, Kinds.SERVICE, "theirs");
        };

    assertThat(found(forbiddenWrite)).contains("OwnershipOracle");
  }

  @Test
  void detectsDuplicateBreakerEvent() {
    assertThat(found(InjectedBugs.duplicatingEvents())).contains("EventDedupOracle");
  }

  @Test
  void detectsException() {
    assertThat(found(InjectedBugs.wrongResponseType())).contains("NoExceptionOracle");
  }

  @Test
  void detectsWriteWithoutLease() {
    SetupHook forbiddenWrite =
        env ->
            env.engine()
                .after(
                    Duration.ofMinutes(1),
                    () -> {
                      env.operator().lease().setHeld(false);
                      InjectedBugs.touch(env, Kinds.SERVICE, "demo");
                      env.operator().lease().setHeld(true);
                    });

    assertThat(found(forbiddenWrite)).contains("FencingOracle");
  }

  @Test
  void detectsFalseCompletedPhase() {
    assertThat(found(InjectedBugs.alteringStatus(InjectedBugs::alwaysCompleted)))
        .contains("StatusAccuracyOracle");
  }

  @Test
  void detectsCompletedWithUnreachableNode() {
    SetupHook mute = env -> env.aerospike().mute(pod -> pod.key().name().equals("demo-0-1"));
    assertThat(found(InjectedBugs.ignoringUnknownNodes(), mute)).contains("StatusAccuracyOracle");
  }

  @Test
  void detectsDecreasingObservedGeneration() {
    InjectedBug back =
        InjectedBugs.alteringStatus(
            status ->
                status.observedGeneration() == 3
                    ? Statuses.withObservedGeneration(status, 1)
                    : status);
    assertThat(found(back)).contains("StatusAccuracyOracle");
  }

  @Test
  void detectsTwoConcurrentDisruptions() {
    SetupHook greedy =
        env -> env.engine().after(Duration.ofMinutes(3), () -> InjectedBugs.deleteTwoPods(env));

    assertThat(found(greedy)).contains("OneDisruptionOracle");
  }

  @Test
  void detectsDisruptionWithUnknownNode() {
    SetupHook mute = env -> env.aerospike().mute(pod -> pod.key().name().equals("demo-0-1"));

    assertThat(found(InjectedBugs.ignoringUnknownNodes(), mute))
        .contains("NoDisruptionOnUnknownOracle");
    assertThat(found(InjectedBug.NONE, mute)).doesNotContain("NoDisruptionOnUnknownOracle");
  }

  @Test
  void detectsLossOfLastReplica() {
    SetupHook greedy =
        env -> env.engine().after(Duration.ofMinutes(3), () -> InjectedBugs.deleteTwoPods(env));
    Set<String> found =
        LongStream.rangeClosed(1, 6)
            .mapToObj(seed -> Simulation.run(Scenario.durability(seed).with(greedy)))
            .flatMap(outcome -> outcome.violations().stream())
            .map(OracleViolation::oracle)
            .collect(Collectors.toSet());

    assertThat(found).contains("LastReplicaOracle", "HistoryOracle");
  }

  @Test
  void detectsExcessiveWrites() {
    SetupHook flood =
        env ->
            IntStream.range(0, 1_000)
                .forEach(
                    i ->
                        env.engine()
                            .after(
                                Duration.ofMillis(60_000 + i),
                                () -> InjectedBugs.touch(env, Kinds.SERVICE, "demo")));

    assertThat(found(flood)).contains("ApiBudgetOracle");
  }

  @Test
  void detectsUnappliedRuntimeConfig() {
    InjectedBug commandsNotSent =
        new InjectedBug() {
          @Override
          public Optional<IoResponse> fakeResponse(IoRequest call) {
            return call instanceof IoRequest.SendCommands
                ? Optional.of(new IoResponse.Executed(new StepOutcome.Unchanged()))
                : Optional.empty();
          }
        };

    assertThat(
            Simulation.run(
                    Scenario.change(1, Scenario.Profile.REPLICATION_FACTOR_CHANGE)
                        .with(commandsNotSent))
                .violations())
        .extracting(OracleViolation::oracle)
        .contains("RuntimeConfigOracle");
  }

  /** Only one run in five includes the revert check. */
  @Test
  void detectsDifferenceAfterRevert() {
    SetupHook repeatedWrites = env -> InjectedBugs.touchEveryMinute(env, Kinds.SERVICE, "demo");

    assertThat(
            LongStream.rangeClosed(1, 30)
                .mapToObj(seed -> Simulation.run(Scenario.basic(seed).with(repeatedWrites)))
                .flatMap(outcome -> outcome.violations().stream())
                .anyMatch(found -> found.oracle().equals("RevertOracle")))
        .isTrue();
  }

  private static SetupHook failing(ApiFault how) {
    return env -> env.writeRejections().reject(Kinds.STATEFUL_SET, how, 3);
  }

  private static Set<String> found(InjectedBug injected) {
    return found(injected, SetupHook.NONE);
  }

  private static Set<String> found(SetupHook odd) {
    return found(InjectedBug.NONE, odd);
  }

  private static Set<String> found(InjectedBug injected, SetupHook odd) {
    return Simulation.run(Scenario.basic().with(injected).with(odd)).violations().stream()
        .map(OracleViolation::oracle)
        .collect(Collectors.toSet());
  }
}
