package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Limits the API server writes for creating a cluster. */
class WriteBudgetTest {
  /** Usually 12 or 13; more if the servers join one by one, because each migration is reported. */
  private static final int MAX_WRITES = 14;

  @Test
  @Tag("full")
  void createsClusterWithinWriteBudgetThenStaysIdle() {
    assertWithinBudget(10);
  }

  @Test
  @Tag("nightly")
  void staysWithinWriteBudgetForManySeeds() {
    assertWithinBudget(200);
  }

  private static void assertWithinBudget(int seeds) {
    int mostWrites =
        IntStream.rangeClosed(1, seeds).parallel().map(WriteBudgetTest::writes).max().orElseThrow();

    System.out.println(
        "a cluster of 3 costs at most " + mostWrites + " writes over " + seeds + " seeds");
    assertThat(mostWrites).isLessThanOrEqualTo(MAX_WRITES);
  }

  private static int writes(int seed) {
    SimulationEnvironment env = new SimulationEnvironment(new Seed(seed), 100);
    env.user().spec().pvcs(true);
    env.operator().start();
    env.user().applySpec();
    boolean completed = env.engine().runUntil(() -> isCompleted(env), Duration.ofMinutes(10));
    assertThat(completed).isTrue();
    env.engine().run(Duration.ofMinutes(1));
    int writes = (int) env.kubernetes().api().calls();
    env.engine().run(Duration.ofMinutes(10));
    assertThat(env.kubernetes().api().calls()).isEqualTo(writes);
    return writes;
  }

  private static boolean isCompleted(SimulationEnvironment env) {
    return env.user()
        .cluster()
        .flatMap(cluster -> cluster.clusterStatus().phase())
        .equals(Optional.of(ClusterPhase.COMPLETED));
  }
}
