package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.domain.spec.OperationKind;
import io.acko.domain.status.OperationState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** On-demand restart operations under client writes. */
@SimulationTest
class OperationTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(11);
  private final List<String> made = new ArrayList<>();

  @BeforeEach
  void start() {
    cluster.spec().size(3);
    cluster.withTimeout(TIMEOUT).start().startTraffic().advance(Duration.ofMinutes(1));
    cluster.env().kubernetes().store().listen(this::changed);
  }

  @ParameterizedTest
  @EnumSource
  void restartsEveryPodOnce(OperationKind kind) {
    ask(kind, "one");
    awaitEnded("one");

    assertThat(made).containsExactly("demo-0-2", "demo-0-1", "demo-0-0");
    assertThat(operation().orElseThrow().stage()).isEqualTo(OperationState.Stage.COMPLETED);
    assertIdleAndHealthy();
    assertThat(made).hasSize(3);
  }

  @Test
  @Tag("full")
  void cancelledOperationStopsAndAllowsNext() {
    ask(OperationKind.POD_RESTART, "one");
    cluster.await(() -> made.size() == 1);
    cluster.edit(spec -> spec.withoutOperation()).advance(Duration.ofMinutes(5));

    assertThat(operation()).isEmpty();
    assertThat(made).containsExactly("demo-0-2");

    ask(OperationKind.POD_RESTART, "two", "demo-0-0");
    awaitEnded("two");
    assertThat(made).containsExactly("demo-0-2", "demo-0-0");
    assertIdleAndHealthy();
  }

  private void changed(StoreChange change) {
    if (change.isOf(Kinds.POD) && change.kind() == StoreChange.Kind.ADDED) {
      made.add(change.key().name());
    }
  }

  private void ask(OperationKind kind, String id, String... pods) {
    cluster.edit(spec -> spec.operation(kind.text(), id, pods));
  }

  private Optional<OperationState> operation() {
    return cluster.status().operatorState().operation();
  }

  private void awaitEnded(String id) {
    cluster.await(
        () -> operation().filter(one -> one.id().equals(id) && !one.isInProgress()).isPresent());
    cluster.awaitReady();
  }

  /** Requires no further writes and no data loss. */
  private void assertIdleAndHealthy() {
    long writes = cluster.advance(Duration.ofMinutes(2)).apiWrites();
    cluster.advance(Duration.ofMinutes(10));
    assertThat(cluster.apiWrites()).isEqualTo(writes);
    assertThat(cluster.awaitReady().records().written()).isPositive();
  }
}
