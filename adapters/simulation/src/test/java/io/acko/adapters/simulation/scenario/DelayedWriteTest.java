package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.application.reconcile.IoRequest;
import io.acko.domain.plan.WriteStep;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A leader is paused just before evicting a pod, and its successor has a different plan (ADR 0047).
 */
@Tag("full")
@SimulationTest
class DelayedWriteTest {

  private static final Duration SETTLE_TIME = Duration.ofMinutes(10);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(3, MeshSettings.slow());

  @ParameterizedTest
  @ValueSource(ints = {16, 20, 25, 30, 60})
  void delayedWriteNeverDisruptsSecondPod(int secondsLate) {
    cluster.spec().size(3).protoFdMax(15_000);
    cluster.create().advance(SETTLE_TIME).startTraffic();
    cluster.edit(spec -> spec.protoFdMax(16_000));
    runUntilTheSecondPodIsAboutToGo();

    cluster
        .env()
        .operator()
        .replaceLeaderAfter(Duration.ofSeconds(15), Duration.ofSeconds(secondsLate));
    cluster.edit(spec -> spec.protoFdMax(17_000)).advance(SETTLE_TIME.multipliedBy(4));

    cluster.oracles().requireRuntimeConfig(cluster.env());
    assertThat(cluster.awaitReady().records().written()).isPositive();
  }

  private void runUntilTheSecondPodIsAboutToGo() {
    cluster
        .withTimeout(SETTLE_TIME)
        .await(
            () ->
                cluster.env().operator().pendingRequests().stream()
                    .anyMatch(
                        call ->
                            call instanceof IoRequest.Write(var _, WriteStep.RestartPod step)
                                && step.pod().equals("demo-0-1")));
  }
}
