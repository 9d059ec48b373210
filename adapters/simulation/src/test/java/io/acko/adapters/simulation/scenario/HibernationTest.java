package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.application.reconcile.PortRequest;
import io.acko.application.reconcile.PortResponse;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Hibernation under client writes. {@link CrashInAChangeTest} covers operator crashes. */
class HibernationTest {
  private final SleepingCluster cluster = new SleepingCluster(11);
  private final SimulationEnvironment env = cluster.env;

  @Test
  void resumesAllPodsBeforeApplyingSpecChanges() {
    cluster.sheet().racks(2).size(4);
    cluster.runs();

    cluster.sleeps();
    env.world().run(Duration.ofHours(10));
    cluster.sheet().racks(1).size(3).image("aerospike:ce-8.1.2.0");
    env.user().applySheet();
    env.world().run(Duration.ofHours(1));
    assertThat(env.kubernetes().store().list(Kinds.CLAIM)).hasSize(4);
    cluster.wakes();

    assertThat(env.user().pods()).hasSize(3);
    assertThat(cluster.oracles.findings().all()).isEmpty();
  }

  /** Half of the nodes keep running for a while and are reachable by clients. */
  @Test
  void operatorOutageBetweenRacksLosesNoWrites() {
    cluster.sheet().racks(2).size(4).copies(1);
    cluster.runs();

    assertThat(hibernateWithOutageBetweenRacks())
        .as("writes accepted by half of the nodes")
        .isZero();
    cluster.wakes();

    assertThat(cluster.oracles.findings().all()).isEmpty();
  }

  /** Control for the test above. */
  @Test
  void losesWritesWithoutMinClusterSize() {
    cluster.sheet().racks(2).size(4).copies(1);
    cluster.runs();
    env.operator().sabotage(new Unheard());

    assertThat(hibernateWithOutageBetweenRacks())
        .as("writes accepted by half of the nodes")
        .isPositive();
    cluster.wakes();

    assertThat(cluster.oracles.findings().all()).isNotEmpty();
  }

  /** Drops all Aerospike commands and reports success. */
  private static final class Unheard implements InjectedBug {
    @Override
    public Optional<PortResponse> madeUp(PortRequest call) {
      return call instanceof PortRequest.Instruct
          ? Optional.of(new PortResponse.Ran(new StepOutcome.Unchanged()))
          : Optional.empty();
    }
  }

  private long hibernateWithOutageBetweenRacks() {
    cluster.isToSleep(true);
    cluster.await(this::isOneRackScaledToZero);
    env.operator().lease().hold(false);
    cluster.await(() -> env.user().pods().size() == 2);
    long before = cluster.load.acknowledged();
    env.world().run(Duration.ofSeconds(20));
    long taken = cluster.load.acknowledged() - before;
    env.operator().lease().hold(true);
    cluster.await(ClusterPhase.HIBERNATED);
    return taken;
  }

  private boolean isOneRackScaledToZero() {
    return env.kubernetes().store().list(Kinds.STATEFUL_SET).stream()
        .anyMatch(set -> set.spec().text("replicas").equals(Optional.of("0")));
  }
}
