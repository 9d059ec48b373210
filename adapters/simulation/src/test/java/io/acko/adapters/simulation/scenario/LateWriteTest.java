package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.application.reconcile.PortRequest;
import io.acko.domain.plan.Step;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader stands still just before it takes a pod, and the next has other plans (ADR 0047). */
class LateWriteTest {

  private static final Duration LONG_ENOUGH = Duration.ofMinutes(10);

  private final SimulationEnvironment stage =
      new SimulationEnvironment(new Seed(3), 300, MeshSettings.slow());
  private final OracleSet jury = new OracleSet(stage);
  private final ClientLoad load = new ClientLoad(stage);
  private final DurabilityOracle acknowledged = jury.judge(stage, load.client());

  @ParameterizedTest
  @ValueSource(ints = {16, 20, 25, 30, 60})
  void itsWriteTakesNoSecondPodWheneverItArrives(int secondsLate) {
    stage.operator().start();
    want(15_000);
    stage.world().run(LONG_ENOUGH);
    load.begin();
    want(16_000);
    runUntilTheSecondPodIsAboutToGo();

    stage.operator().overtakeAfter(Duration.ofSeconds(15), Duration.ofSeconds(secondsLate));
    want(17_000);
    stage.world().run(LONG_ENOUGH.multipliedBy(4));

    acknowledged.requireAll();
    jury.requireSettings(stage);
    assertThat(jury.findings().all()).isEmpty();
  }

  private void runUntilTheSecondPodIsAboutToGo() {
    BooleanSupplier about =
        () ->
            stage.operator().decided().stream()
                .anyMatch(
                    call ->
                        call instanceof PortRequest.Write(var _, Step.RestartPod step)
                            && step.pod().equals("demo-0-1"));
    stage.world().runUntil(about::getAsBoolean, LONG_ENOUGH);
    assertThat(about.getAsBoolean()).isTrue();
  }

  private void want(int files) {
    stage.user().sheet().size(3).files(files);
    stage.user().applySheet();
  }
}
