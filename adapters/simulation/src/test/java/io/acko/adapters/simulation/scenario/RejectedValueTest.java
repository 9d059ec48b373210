package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A dynamic update sets {@code proto-fd-max} above the servers' limit of open files. */
@SimulationTest
class RejectedValueTest {
  private static final int TOO_MANY = 2_000_000;
  private static final Duration ATTEMPT = Duration.ofMinutes(1);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(1);
  private long openFiles = 100_000;
  private List<String> pods = List.of();

  @BeforeEach
  void rejectTheValue() {
    cluster
        .env()
        .aerospike()
        .setHosts(
            _ ->
                new HostEnvironment() {
                  @Override
                  public long fileDescriptors() {
                    return openFiles;
                  }
                });
    cluster.spec().dynamicConfig(true);
    cluster.start();
    pods = cluster.podUids();
    cluster.edit(spec -> spec.protoFdMax(TOO_MANY)).advance(ATTEMPT);
  }

  @Test
  void retriesFailWithOneEventUntilTheCauseIsGone() {
    assertThat(open().message()).contains("rejected", "proto-fd-max=2000000", "invalid");

    cluster.advance(Duration.ofMinutes(35));
    assertThat(open().failedTrials()).isEqualTo(1);
    assertThat(cluster.events("CircuitBreakerReset")).isEmpty();
    assertThat(cluster.events("DynamicConfigRollback")).hasSize(1);

    cluster.forceRetry().advance(ATTEMPT);
    assertThat(open().failedTrials()).isZero();
    assertThat(cluster.events("PermanentError")).hasSize(1);

    openFiles = TOO_MANY;
    cluster.forceRetry().advance(ATTEMPT).awaitReady();
    cluster.oracles().requireRuntimeConfig(cluster.env());
    assertThat(cluster.podUids()).isEqualTo(pods);
  }

  @Test
  void drainedPodStartsWithThePreviousValue() {
    cluster.drainNode("demo-0-1").advance(Duration.ofMinutes(3));
    assertThat(cluster.podUids()).isNotEqualTo(pods);
    assertThat(cluster.status().health()).isEqualTo("3/3");

    pods = cluster.podUids();
    cluster.edit(spec -> spec.protoFdMax(20_000)).awaitReady();
    assertThat(cluster.podUids()).isEqualTo(pods);
  }

  @Test
  @Tag("full")
  void oracleFindsASuccessThatIsReportedTooEarly() {
    forceRetryWith(_ -> Optional.empty());
  }

  @Test
  @Tag("full")
  void oracleFindsARetryThatSendsNothing() {
    forceRetryWith(rollout -> Optional.of(rollout.withStage(DynamicConfigRollout.Stage.RESTORING)));
  }

  /** Plants a bug: the reconcile that handles the request misreads the stored change. */
  private void forceRetryWith(
      Function<DynamicConfigRollout, Optional<DynamicConfigRollout>> misread) {
    cluster
        .env()
        .operator()
        .injectedBug(
            new InjectedBug() {
              @Override
              public IoResponse onResponse(IoRequest call, IoResponse response) {
                if (!(response
                        instanceof IoResponse.Observed(ReadResult.Found(ObservedCluster seen)))
                    || seen.resource().retryToken().isEmpty()) {
                  return response;
                }
                PersistedOperatorState state = seen.storedState();
                ClusterStatus status =
                    seen.status().toBuilder()
                        .operatorState(
                            state.withDynamicConfig(state.dynamicConfig().flatMap(misread)))
                        .build();
                return new IoResponse.Observed(
                    new ReadResult.Found<>(seen.withResource(seen.resource().withStatus(status))));
              }
            });
    cluster.expectViolations("ForcedRetryOracle").forceRetry().advance(ATTEMPT);
  }

  private BreakerOpenState open() {
    assertThat(cluster.phase()).isEqualTo(ClusterPhase.BACKOFF_ACTIVE);
    return (BreakerOpenState) cluster.status().breaker().state();
  }
}
