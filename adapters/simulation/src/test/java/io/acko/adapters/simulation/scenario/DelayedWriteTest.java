package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.application.reconcile.IoRequest;
import io.acko.domain.plan.WriteStep;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A leader is paused just before evicting a pod, and its successor has a different plan (ADR 0047).
 */
@Tag("full")
class DelayedWriteTest {

  private static final Duration SETTLE_TIME = Duration.ofMinutes(10);

  private final SimulationEnvironment env =
      new SimulationEnvironment(new Seed(3), 300, MeshSettings.slow());
  private final OracleSet oracles = new OracleSet(env);
  private final ClientLoad load = new ClientLoad(env);
  private final DurabilityOracle acknowledged = oracles.checkDurability(env, load.client());

  @ParameterizedTest
  @ValueSource(ints = {16, 20, 25, 30, 60})
  void delayedWriteNeverDisruptsSecondPod(int secondsLate) {
    env.operator().start();
    want(15_000);
    env.engine().run(SETTLE_TIME);
    load.begin();
    want(16_000);
    runUntilTheSecondPodIsAboutToGo();

    env.operator().replaceLeaderAfter(Duration.ofSeconds(15), Duration.ofSeconds(secondsLate));
    want(17_000);
    env.engine().run(SETTLE_TIME.multipliedBy(4));

    acknowledged.requireAll();
    oracles.requireRuntimeConfig(env);
    assertThat(oracles.violations().all()).isEmpty();
  }

  private void runUntilTheSecondPodIsAboutToGo() {
    BooleanSupplier about =
        () ->
            env.operator().pendingRequests().stream()
                .anyMatch(
                    call ->
                        call instanceof IoRequest.Write(var _, WriteStep.RestartPod step)
                            && step.pod().equals("demo-0-1"));
    env.engine().runUntil(about::getAsBoolean, SETTLE_TIME);
    assertThat(about.getAsBoolean()).isTrue();
  }

  private void want(int files) {
    env.user().spec().size(3).protoFdMax(files);
    env.user().applySpec();
  }
}
