package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.acko.adapters.simulation.aerospike.data.MigrationRate;
import io.acko.adapters.simulation.aerospike.server.ClusteringTimings;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Measures the latency that the operator adds to a rolling restart, excluding pod startup,
 * migrations, the preflight and the confirmation delay.
 */
@Tag("full")
class OperatorLatencyTest {
  private static final Duration MOST = Duration.ofSeconds(2);
  private static final Duration SAMPLE = Duration.ofMillis(50);
  private static final Duration TIMEOUT = Duration.ofMinutes(40);
  private static final int SEEDS = 12;
  private static final int FEW_PARTITIONS = 16;

  private static Stream<Arguments> paces() {
    MigrationRate slow = new MigrationRate(Duration.ofSeconds(10).toNanos() / 1_000, 0);
    return Stream.of(
        arguments("seconds", MeshSettings.fast()),
        arguments("minutes", new MeshSettings(FEW_PARTITIONS, new ClusteringTimings(true), slow)));
  }

  @ParameterizedTest(name = "with migrations that take {0}")
  @MethodSource("paces")
  void isLessThanTwoSecondsAPod(String pace, MeshSettings servers) {
    List<Duration> delays =
        LongStream.rangeClosed(1, SEEDS)
            .parallel()
            .mapToObj(seed -> new Roll(new WhiteBoxCluster(seed, servers)))
            .flatMap(roll -> roll.delays(_ -> {}).stream())
            .toList();

    System.out.println(
        pace
            + ": the longest delay of "
            + delays.size()
            + " is "
            + delays.stream().max(Duration::compareTo));
    assertThat(delays).hasSize(4 * SEEDS).allMatch(one -> one.compareTo(MOST) < 0);
  }

  /** Control for the test above. */
  @Test
  void detectsLatencyFromDelayedWatches() {
    Roll roll = new Roll(new WhiteBoxCluster(1));

    assertThat(roll.delays(it -> it.kubernetes().watches().delayUpTo(Duration.ofSeconds(20))))
        .anyMatch(one -> one.compareTo(MOST) >= 0);
  }

  /** A rolling restart of three pods under load. */
  private static final class Roll {
    private final WhiteBoxCluster cluster;
    private final TrueClusterHealth health;
    private final List<Duration> delays = new ArrayList<>();
    private Optional<Instant> stableSince = Optional.empty();
    private boolean rolling;

    Roll(WhiteBoxCluster cluster) {
      this.cluster = cluster;
      this.health = new TrueClusterHealth(cluster.env());
      cluster.env().kubernetes().store().listen(this::changed);
    }

    /** Returns the latency before each restart and before the Completed phase. */
    List<Duration> delays(Consumer<SimulationEnvironment> setup) {
      cluster.run(_ -> roll(setup));
      return delays;
    }

    private void roll(Consumer<SimulationEnvironment> setup) {
      cluster.spec().preflight(false);
      cluster.create();
      cluster.withTimeout(TIMEOUT).await(this::isCompleted);
      cluster.startTraffic();
      cluster.advance(Duration.ofMinutes(2));
      setup.accept(cluster.env());
      cluster.edit(spec -> spec.image("aerospike:ce-8.1.2.0"));
      rolling = true;
      sample();
      cluster.withTimeout(TIMEOUT).await(() -> !rolling);
    }

    private void sample() {
      stableSince =
          health.isHealthy() ? stableSince.or(() -> Optional.of(now())) : Optional.empty();
      cluster.env().engine().after(SAMPLE, this::sample);
    }

    private void changed(StoreChange change) {
      boolean taken =
          change.isOf(Kinds.POD)
              && change.by() == StoreWriter.OPERATOR
              && change.after().terminating()
              && !change.before().terminating();
      if (rolling && taken) {
        delays.add(stableFor().minus(ReconcileDelays.DEFAULT.stabilityWindow()));
      } else if (rolling && delays.size() == 3 && change.isOf(Kinds.CLUSTER) && isCompleted()) {
        delays.add(stableFor());
        rolling = false;
      }
    }

    /** Returns how long the cluster has been stable. */
    private Duration stableFor() {
      return Duration.between(stableSince.orElseGet(this::now), now());
    }

    private boolean isCompleted() {
      return cluster.phase() == ClusterPhase.COMPLETED;
    }

    private Instant now() {
      return cluster.env().engine().now();
    }
  }
}
