package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hibernation under client writes. {@link CrashDuringChangeTest} covers operator crashes. */
@SimulationTest
class HibernationTest {
  private final WhiteBoxCluster cluster = Hibernations.cluster(11);
  private final SimulationEnvironment env = cluster.env();

  @Test
  @Tag("full")
  void resumesAllPodsBeforeApplyingSpecChanges() {
    cluster.spec().racks(2).size(4);
    Hibernations.start(cluster);

    Hibernations.hibernate(cluster);
    cluster.advance(Duration.ofHours(10));
    cluster.edit(spec -> spec.racks(1).size(3).image("aerospike:ce-8.1.2.0"));
    cluster.advance(Duration.ofHours(1));
    assertThat(env.kubernetes().store().list(Kinds.PVC)).hasSize(4);
    assertThat(Hibernations.resume(cluster)).isEmpty();

    assertThat(cluster.pods()).hasSize(3);
  }

  /** Half of the nodes keep running for a while and are reachable by clients. */
  @Test
  void operatorOutageBetweenRacksLosesNoWrites() {
    cluster.spec().racks(2).size(4).replicationFactor(1);
    Hibernations.start(cluster);

    assertThat(hibernateWithOutageBetweenRacks())
        .as("writes accepted by half of the nodes")
        .isZero();
    assertThat(Hibernations.resume(cluster)).isEmpty();
  }

  /** Control for the test above. */
  @Test
  @Tag("full")
  void losesWritesWithoutMinClusterSize() {
    cluster.spec().racks(2).size(4).replicationFactor(1);
    Hibernations.start(cluster);
    env.operator().injectedBug(new DroppedCommands());
    cluster.acceptDataLoss("test");

    assertThat(hibernateWithOutageBetweenRacks())
        .as("writes accepted by half of the nodes")
        .isPositive();
    assertThat(Hibernations.resume(cluster)).isNotEmpty();
  }

  /** Drops all Aerospike commands and reports success. */
  private static final class DroppedCommands implements InjectedBug {
    @Override
    public Optional<IoResponse> fakeResponse(IoRequest call) {
      return call instanceof IoRequest.SendCommands
          ? Optional.of(new IoResponse.Executed(new StepOutcome.Unchanged()))
          : Optional.empty();
    }
  }

  private long hibernateWithOutageBetweenRacks() {
    cluster.edit(spec -> spec.hibernated(true));
    cluster.await(this::isOneRackScaledToZero);
    env.operator().lease().setHeld(false);
    cluster.await(() -> cluster.pods().size() == 2);
    long before = cluster.client().acknowledged();
    cluster.advance(Duration.ofSeconds(20));
    long taken = cluster.client().acknowledged() - before;
    env.operator().lease().setHeld(true);
    cluster.awaitPhase(ClusterPhase.HIBERNATED);
    return taken;
  }

  private boolean isOneRackScaledToZero() {
    return env.kubernetes().store().list(Kinds.STATEFUL_SET).stream()
        .anyMatch(set -> set.spec().text("replicas").equals(Optional.of("0")));
  }
}
