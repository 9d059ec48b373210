package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** With replication factor 3, a node may fail while the operator disrupts a different one. */
@Tag("full")
@SimulationTest
class ReplicationFactorThreeTest {

  private static final Duration SETTLE_TIME = Duration.ofMinutes(10);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(1, MeshSettings.slow());

  static Stream<Arguments> moments() {
    return IntStream.of(0, 1, 3, 8, 15, 25, 40)
        .boxed()
        .flatMap(seconds -> Stream.of(Arguments.of(seconds, 5), Arguments.of(seconds, 4)));
  }

  @ParameterizedTest
  @MethodSource("moments")
  void nodeFailureDuringRestartOrScaleDownLosesNothing(int secondsLater, int size) {
    cluster.withSeed(secondsLater).withTimeout(SETTLE_TIME);
    SimulationEnvironment env = cluster.env();
    cluster.spec().size(5).replicationFactor(3).protoFdMax(15_000);
    cluster.create().advance(SETTLE_TIME).startTraffic();
    cluster.edit(spec -> spec.size(size).protoFdMax(size == 5 ? 16_000 : 15_000));
    cluster.await(() -> env.user().pods().getLast().terminating());
    cluster.advance(Duration.ofSeconds(secondsLater));
    assertThat(new TrueClusterHealth(env).isHealthy()).isFalse();

    new NodeFaults(env).failNode(env.user().pods().getFirst());

    cluster.advance(SETTLE_TIME);
    cluster.oracles().convergence().requireWithin(ConvergenceDeadline.of(env));
    assertThat(cluster.awaitReady().records().written()).isPositive();
  }

  @Test
  void thirdReplicaWaitsForRoomOnThePresentNodesDespiteAScaleDown() {
    cluster.spec().size(4);
    cluster.start().fill(0.5).advance(Duration.ofMinutes(1));

    cluster.edit(spec -> spec.size(3).replicationFactor(3)).advance(Duration.ofMinutes(3));

    assertThat(cluster.status().phaseReason()).contains("with the new replication factor");
    cluster.edit(spec -> spec.size(4).replicationFactor(2)).awaitReady();
  }
}
