package io.acko.adapters.simulation.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.failure.ReadResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class OperatorReactionTest {
  private static final Duration LONGER_THAN_THE_LIMIT = Duration.ofMinutes(7);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(5);
  private final SimulationEnvironment env = cluster.env();
  private final OperatorReaction reaction =
      new HolderTracker(env.engine(), env.kubernetes(), env.aerospike(), env.operator()).reaction();

  @Test
  void operatorThatFailsByItselfRunsOutOfTime() {
    Instant event = start();
    env.operator().injectedBug(neverFindingTheCluster());

    cluster.advance(Duration.ofMinutes(5));
    assertThat(reaction.isDueFor(event)).as("within the maximum backoff").isFalse();

    cluster.advance(Duration.ofMinutes(2));
    assertThat(reaction.isDueFor(event)).isTrue();
  }

  static Stream<Named<Consumer<WhiteBoxCluster>>> obstacles() {
    return Stream.of(
        Named.of("stopped", WhiteBoxCluster::stopOperator),
        Named.of("frozen", it -> it.env().operator().pause(Duration.ofHours(1))),
        Named.of("paused", it -> it.edit(spec -> spec.paused(true))),
        Named.of("silent server", it -> it.env().aerospike().mute(_ -> true)),
        Named.of("API errors", it -> it.failApiWrites(500).forceRetry()));
  }

  @ParameterizedTest
  @MethodSource("obstacles")
  void hinderedOperatorKeepsItsTime(Consumer<WhiteBoxCluster> obstacle) {
    Instant event = start();
    obstacle.accept(cluster);

    cluster.advance(LONGER_THAN_THE_LIMIT);

    assertThat(reaction.isDueFor(event)).isFalse();
  }

  private Instant start() {
    cluster.spec().size(1);
    // The oracles look at the world only when something happens in it.
    cluster.start().startTraffic();
    return env.engine().now();
  }

  private static InjectedBug neverFindingTheCluster() {
    return new InjectedBug() {
      @Override
      public Optional<IoResponse> fakeResponse(IoRequest call) {
        return call instanceof IoRequest.Observe
            ? Optional.of(new IoResponse.Observed(new ReadResult.NotFound<>()))
            : Optional.empty();
      }
    };
  }
}
