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

/** Clusters that sleep while clients go on trying; crashes in it are {@link CrashInAChangeTest}. */
class HibernationTest {
  private final SleepingCluster cluster = new SleepingCluster(11);
  private final SimulationEnvironment stage = cluster.stage;

  /** Two racks become one and a size another: nobody may be missing when the servers wake. */
  @Test
  void whateverIsWantedMeanwhileAllWhoSleptComeBackFirst() {
    cluster.sheet().racks(2).size(4);
    cluster.runs();

    cluster.sleeps();
    stage.world().run(Duration.ofHours(10));
    cluster.sheet().racks(1).size(3).image("aerospike:ce-8.1.2.0");
    stage.user().applySheet();
    stage.world().run(Duration.ofHours(1));
    assertThat(stage.kubernetes().store().list(Kinds.CLAIM)).hasSize(4);
    cluster.wakes();

    assertThat(stage.user().pods()).hasSize(3);
    assertThat(cluster.jury.findings().all()).isEmpty();
  }

  /** Half of the servers are up for a while without the others, and clients find them. */
  @Test
  void anOperatorThatIsAwayBetweenTwoRacksCostsNoWrite() {
    cluster.sheet().racks(2).size(4).copies(1);
    cluster.runs();

    assertThat(sleepsInHalves()).as("writes that half of them took").isZero();
    cluster.wakes();

    assertThat(cluster.jury.findings().all()).isEmpty();
  }

  /** That the promise rests on the word, and that the test above can fail. */
  @Test
  void withoutTheWordThatTheyWaitForEachOtherWritesAreLost() {
    cluster.sheet().racks(2).size(4).copies(1);
    cluster.runs();
    stage.operator().sabotage(new Unheard());

    assertThat(sleepsInHalves()).as("writes that half of them took").isPositive();
    cluster.wakes();

    assertThat(cluster.jury.findings().all()).isNotEmpty();
  }

  /** Servers are told nothing, and the operator believes that they were. */
  private static final class Unheard implements InjectedBug {
    @Override
    public Optional<PortResponse> madeUp(PortRequest call) {
      return call instanceof PortRequest.Instruct
          ? Optional.of(new PortResponse.Ran(new StepOutcome.Unchanged()))
          : Optional.empty();
    }
  }

  private long sleepsInHalves() {
    cluster.isToSleep(true);
    cluster.await(this::isHalfTold);
    stage.operator().lease().hold(false);
    cluster.await(() -> stage.user().pods().size() == 2);
    long before = cluster.load.acknowledged();
    stage.world().run(Duration.ofSeconds(20));
    long taken = cluster.load.acknowledged() - before;
    stage.operator().lease().hold(true);
    cluster.await(ClusterPhase.HIBERNATED);
    return taken;
  }

  private boolean isHalfTold() {
    return stage.kubernetes().store().list(Kinds.STATEFUL_SET).stream()
        .anyMatch(set -> set.spec().text("replicas").equals(Optional.of("0")));
  }
}
