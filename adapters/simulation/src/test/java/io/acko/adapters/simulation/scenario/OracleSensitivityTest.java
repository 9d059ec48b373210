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

/** Every oracle can fail: a fault planted for it is found by it. */
@Tag("slow")
class OracleSensitivityTest {

  @Test
  void nothingIsFoundWithoutAFault() {
    assertThat(found(InjectedBug.NONE, Disturbance.NONE)).isEmpty();
  }

  @Test
  void stabilityMissesAWriteThatIsOnlyClaimed() {
    assertThat(found(Planted.claiming(Kinds.STATEFUL_SET))).contains("ConvergenceOracle");
  }

  @Test
  void idempotenceSeesAWriteInTheQuiet() {
    assertThat(found(stage -> Planted.touchEveryMinute(stage, Kinds.SERVICE, "demo")))
        .contains("IdempotenceOracle");
  }

  @Test
  void permanenceSeesABreakerThatStaysClosed() {
    assertThat(found(Planted.publishing(Planted::forgetful))).contains("PermanentFailureOracle");
  }

  @Test
  void transienceSeesAFailureCountedTwice() {
    assertThat(found(Planted.publishing(Planted::countingDouble), failing(ApiFault.serverError())))
        .contains("TransientFailureOracle");
  }

  @Test
  void transienceSeesALostRaceCounted() {
    assertThat(found(Planted.countingConflicts(), failing(ApiFault.conflict())))
        .contains("TransientFailureOracle");
    assertThat(found(InjectedBug.NONE, failing(ApiFault.conflict()))).isEmpty();
  }

  @Test
  @Tag("B083")
  void exitSeesAChangeOfTheInputIgnored() {
    assertThat(found(Planted.blindToChanges())).contains("BreakerExitOracle");
  }

  @Test
  void ownershipSeesAStrangersObjectChanged() {
    Disturbance meddler =
        stage -> {
          ObjectKey theirs =
              new ObjectKey(Kinds.SERVICE, SimulationEnvironment.CLUSTER.namespace(), "theirs");
          stage.kubernetes().store().create(StoreWriter.USER, theirs, JsonObject.EMPTY);
          Planted.touchEveryMinute(stage, Kinds.SERVICE, "theirs");
        };

    assertThat(found(meddler)).contains("OwnershipOracle");
  }

  @Test
  void economySeesAnOpeningToldTwice() {
    assertThat(found(Planted.chatty())).contains("EventDedupOracle");
  }

  @Test
  void panicIsSeen() {
    assertThat(found(Planted.nonsense())).contains("NoExceptionOracle");
  }

  @Test
  void fencingSeesAWriteWithoutTheLease() {
    Disturbance meddler =
        stage ->
            stage
                .world()
                .after(
                    Duration.ofMinutes(1),
                    () -> {
                      stage.operator().lease().hold(false);
                      Planted.touch(stage, Kinds.SERVICE, "demo");
                      stage.operator().lease().hold(true);
                    });

    assertThat(found(meddler)).contains("FencingOracle");
  }

  @Test
  void truthSeesACompletionThatIsNotThere() {
    assertThat(found(Planted.publishing(Planted::boasting))).contains("StatusAccuracyOracle");
  }

  @Test
  void truthSeesACompletionThatNoServerVouchedFor() {
    Disturbance mute = stage -> stage.fabric().mute(pod -> pod.key().name().equals("demo-0-1"));
    assertThat(found(Planted.believing(), mute)).contains("StatusAccuracyOracle");
  }

  @Test
  void truthSeesAStatusGoBack() {
    InjectedBug back =
        Planted.publishing(
            status -> status.observedGeneration() == 3 ? Statuses.observing(status, 1) : status);
    assertThat(found(back)).contains("StatusAccuracyOracle");
  }

  @Test
  void oneAtATimeSeesTwoPodsTakenAtOnce() {
    Disturbance greedy =
        stage -> stage.world().after(Duration.ofMinutes(3), () -> Planted.takeTwoPods(stage));

    assertThat(found(greedy)).contains("OneDisruptionOracle");
  }

  @Test
  void silenceTakenForAYesIsSeen() {
    Disturbance mute = stage -> stage.fabric().mute(pod -> pod.key().name().equals("demo-0-1"));

    assertThat(found(Planted.believing(), mute)).contains("NoDisruptionOnUnknownOracle");
    assertThat(found(InjectedBug.NONE, mute)).doesNotContain("NoDisruptionOnUnknownOracle");
  }

  /** Both nodes of two copies at once: whoever writes misses records, and nobody else does. */
  @Test
  void theLastCopyOfARecordTakenIsSeen() {
    Disturbance greedy =
        stage -> stage.world().after(Duration.ofMinutes(3), () -> Planted.takeTwoPods(stage));
    Set<String> found =
        LongStream.rangeClosed(1, 6)
            .mapToObj(seed -> Simulation.run(Scenario.promise(seed).with(greedy)))
            .flatMap(outcome -> outcome.findings().stream())
            .map(OracleViolation::oracle)
            .collect(Collectors.toSet());

    assertThat(found).contains("LastReplicaOracle", "DurabilityOracle");
  }

  @Test
  void theBudgetSeesAFloodOfWrites() {
    Disturbance flood =
        stage ->
            IntStream.range(0, 1_000)
                .forEach(
                    i ->
                        stage
                            .world()
                            .after(
                                Duration.ofMillis(60_000 + i),
                                () -> Planted.touch(stage, Kinds.SERVICE, "demo")));

    assertThat(found(flood)).contains("ApiBudgetOracle");
  }

  @Test
  void serversThatWereNeverToldOfASettingAreSeen() {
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
            Simulation.run(Scenario.change(1, Scenario.Profile.REPLICATION_FACTOR_CHANGE).with(untold))
                .findings())
        .extracting(OracleViolation::oracle)
        .contains("RuntimeConfigOracle");
  }

  /** One run in five goes there and back. */
  @Test
  void whatIsNotAsBeforeAfterTheWayBackIsSeen() {
    Disturbance restless = stage -> Planted.touchEveryMinute(stage, Kinds.SERVICE, "demo");

    assertThat(
            LongStream.rangeClosed(1, 30)
                .mapToObj(seed -> Simulation.run(Scenario.basic(seed).with(restless)))
                .flatMap(outcome -> outcome.findings().stream())
                .anyMatch(found -> found.oracle().equals("RevertOracle")))
        .isTrue();
  }

  private static Disturbance failing(ApiFault how) {
    return stage -> stage.refusals().refuse(Kinds.STATEFUL_SET, how, 3);
  }

  private static Set<String> found(InjectedBug planted) {
    return found(planted, Disturbance.NONE);
  }

  private static Set<String> found(Disturbance odd) {
    return found(InjectedBug.NONE, odd);
  }

  private static Set<String> found(InjectedBug planted, Disturbance odd) {
    return Simulation.run(Scenario.basic().with(planted).with(odd)).findings().stream()
        .map(OracleViolation::oracle)
        .collect(Collectors.toSet());
  }
}
