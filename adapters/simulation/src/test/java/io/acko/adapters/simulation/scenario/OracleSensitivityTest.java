package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.scenario.Scenario.Disturbance;
import io.acko.application.reconcile.PortRequest;
import io.acko.application.reconcile.PortResponse;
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
@Tag("slow")
class OracleSensitivityTest {

  @Test
  void nothingIsFoundWithoutAFault() {
    assertThat(found(InjectedBug.NONE, Disturbance.NONE)).isEmpty();
  }

  @Test
  void detectsFakedWrite() {
    assertThat(found(Planted.claiming(Kinds.STATEFUL_SET))).contains("ConvergenceOracle");
  }

  @Test
  void detectsWriteWhileIdle() {
    assertThat(found(env -> Planted.touchEveryMinute(env, Kinds.SERVICE, "demo")))
        .contains("IdempotenceOracle");
  }

  @Test
  void detectsBreakerThatNeverOpens() {
    assertThat(found(Planted.publishing(Planted::forgetful))).contains("PermanentFailureOracle");
  }

  @Test
  void detectsFailureCountedTwice() {
    assertThat(found(Planted.publishing(Planted::countingDouble), failing(ApiFault.serverError())))
        .contains("TransientFailureOracle");
  }

  @Test
  void detectsConflictCountedAsFailure() {
    assertThat(found(Planted.countingConflicts(), failing(ApiFault.conflict())))
        .contains("TransientFailureOracle");
    assertThat(found(InjectedBug.NONE, failing(ApiFault.conflict()))).isEmpty();
  }

  @Test
  @Tag("B083")
  void detectsIgnoredInputChange() {
    assertThat(found(Planted.blindToChanges())).contains("BreakerExitOracle");
  }

  @Test
  void detectsWriteToForeignObject() {
    Disturbance meddler =
        env -> {
          ObjectKey theirs =
              new ObjectKey(Kinds.SERVICE, SimulationEnvironment.CLUSTER.namespace(), "theirs");
          env.kubernetes().store().create(StoreWriter.USER, theirs, JsonObject.EMPTY);
          Planted.touchEveryMinute(env, Kinds.SERVICE, "theirs");
        };

    assertThat(found(meddler)).contains("OwnershipOracle");
  }

  @Test
  void detectsDuplicateBreakerEvent() {
    assertThat(found(Planted.chatty())).contains("EventDedupOracle");
  }

  @Test
  void detectsException() {
    assertThat(found(Planted.nonsense())).contains("NoExceptionOracle");
  }

  @Test
  void detectsWriteWithoutLease() {
    Disturbance meddler =
        env ->
            env.world()
                .after(
                    Duration.ofMinutes(1),
                    () -> {
                      env.operator().lease().hold(false);
                      Planted.touch(env, Kinds.SERVICE, "demo");
                      env.operator().lease().hold(true);
                    });

    assertThat(found(meddler)).contains("FencingOracle");
  }

  @Test
  void detectsFalseCompletedPhase() {
    assertThat(found(Planted.publishing(Planted::boasting))).contains("StatusAccuracyOracle");
  }

  @Test
  void detectsCompletedWithUnreachableNode() {
    Disturbance mute = env -> env.fabric().mute(pod -> pod.key().name().equals("demo-0-1"));
    assertThat(found(Planted.believing(), mute)).contains("StatusAccuracyOracle");
  }

  @Test
  void detectsDecreasingObservedGeneration() {
    InjectedBug back =
        Planted.publishing(
            status -> status.observedGeneration() == 3 ? Statuses.observing(status, 1) : status);
    assertThat(found(back)).contains("StatusAccuracyOracle");
  }

  @Test
  void detectsTwoConcurrentDisruptions() {
    Disturbance greedy =
        env -> env.world().after(Duration.ofMinutes(3), () -> Planted.takeTwoPods(env));

    assertThat(found(greedy)).contains("OneDisruptionOracle");
  }

  @Test
  void detectsDisruptionWithUnknownNode() {
    Disturbance mute = env -> env.fabric().mute(pod -> pod.key().name().equals("demo-0-1"));

    assertThat(found(Planted.believing(), mute)).contains("NoDisruptionOnUnknownOracle");
    assertThat(found(InjectedBug.NONE, mute)).doesNotContain("NoDisruptionOnUnknownOracle");
  }

  @Test
  void detectsLossOfLastReplica() {
    Disturbance greedy =
        env -> env.world().after(Duration.ofMinutes(3), () -> Planted.takeTwoPods(env));
    Set<String> found =
        LongStream.rangeClosed(1, 6)
            .mapToObj(seed -> Simulation.run(Scenario.promise(seed).with(greedy)))
            .flatMap(outcome -> outcome.findings().stream())
            .map(OracleViolation::oracle)
            .collect(Collectors.toSet());

    assertThat(found).contains("LastReplicaOracle", "DurabilityOracle");
  }

  @Test
  void detectsExcessiveWrites() {
    Disturbance flood =
        env ->
            IntStream.range(0, 1_000)
                .forEach(
                    i ->
                        env.world()
                            .after(
                                Duration.ofMillis(60_000 + i),
                                () -> Planted.touch(env, Kinds.SERVICE, "demo")));

    assertThat(found(flood)).contains("ApiBudgetOracle");
  }

  @Test
  void detectsUnappliedRuntimeConfig() {
    InjectedBug untold =
        new InjectedBug() {
          @Override
          public Optional<PortResponse> madeUp(PortRequest call) {
            return call instanceof PortRequest.Instruct
                ? Optional.of(new PortResponse.Ran(new StepOutcome.Unchanged()))
                : Optional.empty();
          }
        };

    assertThat(
            Simulation.run(
                    Scenario.change(1, Scenario.Profile.REPLICATION_FACTOR_CHANGE).with(untold))
                .findings())
        .extracting(OracleViolation::oracle)
        .contains("RuntimeConfigOracle");
  }

  /** Only one run in five includes the revert check. */
  @Test
  void detectsDifferenceAfterRevert() {
    Disturbance restless = env -> Planted.touchEveryMinute(env, Kinds.SERVICE, "demo");

    assertThat(
            LongStream.rangeClosed(1, 30)
                .mapToObj(seed -> Simulation.run(Scenario.basic(seed).with(restless)))
                .flatMap(outcome -> outcome.findings().stream())
                .anyMatch(found -> found.oracle().equals("RevertOracle")))
        .isTrue();
  }

  private static Disturbance failing(ApiFault how) {
    return env -> env.refusals().refuse(Kinds.STATEFUL_SET, how, 3);
  }

  private static Set<String> found(InjectedBug injected) {
    return found(injected, Disturbance.NONE);
  }

  private static Set<String> found(Disturbance odd) {
    return found(InjectedBug.NONE, odd);
  }

  private static Set<String> found(InjectedBug injected, Disturbance odd) {
    return Simulation.run(Scenario.basic().with(injected).with(odd)).findings().stream()
        .map(OracleViolation::oracle)
        .collect(Collectors.toSet());
  }
}
