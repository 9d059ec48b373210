package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.domain.spec.OperationKind;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.OperationState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** On-demand restart operations under client writes. */
class OperationTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  /** A running cluster of three pods. */
  private static final class Run {
    final SimulationEnvironment env = new SimulationEnvironment(new Seed(11), 300);
    final OracleSet oracles = new OracleSet(env);
    final ClientLoad load = new ClientLoad(env);
    final DurabilityOracle acknowledged = oracles.checkDurability(env, load.client());
    final List<String> made = new ArrayList<>();

    Run() {
      env.user().spec().size(3);
      env.operator().start();
      env.user().applySpec();
      awaitCompleted();
      load.begin();
      env.engine().run(Duration.ofMinutes(1));
      env.kubernetes().store().listen(this::changed);
    }

    private void changed(StoreChange change) {
      if (change.isOf(Kinds.POD) && change.kind() == StoreChange.Kind.ADDED) {
        made.add(change.key().name());
      }
    }

    void ask(OperationKind kind, String id, String... pods) {
      env.user().spec().operation(kind.text(), id, pods);
      env.user().applySpec();
    }

    ClusterStatus status() {
      return env.user().cluster().orElseThrow().clusterStatus();
    }

    Optional<OperationState> run() {
      return status().operatorState().operation();
    }

    void awaitEnded(String id) {
      boolean met =
          env.engine()
              .runUntil(
                  () -> run().filter(one -> one.id().equals(id) && !one.isInProgress()).isPresent(),
                  TIMEOUT);
      assertThat(met).as("%s %s", status().phaseReason(), run()).isTrue();
      awaitCompleted();
    }

    void awaitCompleted() {
      boolean met =
          env.engine()
              .runUntil(
                  () ->
                      env.user()
                          .cluster()
                          .flatMap(one -> one.clusterStatus().phase())
                          .equals(Optional.of(ClusterPhase.COMPLETED)),
                  TIMEOUT);
      assertThat(met).isTrue();
    }

    /** Requires no further writes, no data loss and no violations. */
    void assertIdleAndHealthy() {
      env.engine().run(Duration.ofMinutes(2));
      long writes = env.kubernetes().api().calls();
      env.engine().run(Duration.ofMinutes(10));
      assertThat(env.kubernetes().api().calls()).isEqualTo(writes);
      acknowledged.requireAll();
      assertThat(oracles.violations().all()).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource
  void restartsEveryPodOnce(OperationKind kind) {
    Run run = new Run();
    run.ask(kind, "one");
    run.awaitEnded("one");

    assertThat(run.made).containsExactly("demo-0-2", "demo-0-1", "demo-0-0");
    assertThat(run.run().orElseThrow().stage()).isEqualTo(OperationState.Stage.COMPLETED);
    run.assertIdleAndHealthy();
    assertThat(run.made).hasSize(3);
  }

  @Test
  @Tag("full")
  void cancelledOperationStopsAndAllowsNext() {
    Run run = new Run();
    run.ask(OperationKind.POD_RESTART, "one");
    run.env.engine().runUntil(() -> run.made.size() == 1, TIMEOUT);
    run.env.user().spec().withoutOperation();
    run.env.user().applySpec();
    run.env.engine().run(Duration.ofMinutes(5));

    assertThat(run.run()).isEmpty();
    assertThat(run.made).containsExactly("demo-0-2");

    run.ask(OperationKind.POD_RESTART, "two", "demo-0-0");
    run.awaitEnded("two");
    assertThat(run.made).containsExactly("demo-0-2", "demo-0-0");
    run.assertIdleAndHealthy();
  }
}
