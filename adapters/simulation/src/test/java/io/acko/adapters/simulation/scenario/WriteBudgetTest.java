package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.WhiteBoxCluster;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Limits the API server writes for creating a cluster. */
class WriteBudgetTest {
  /**
   * One of the writes publishes the minimum cluster size in the ConfigMap. The limit is reached if
   * the servers join one by one, because each migration is reported.
   */
  private static final int MAX_WRITES = 18;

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
    WhiteBoxCluster cluster = new WhiteBoxCluster(seed);
    cluster.spec().pvcs(true);
    cluster.run(
        _ -> {
          long writes =
              cluster
                  .withTimeout(Duration.ofMinutes(10))
                  .start()
                  .advance(Duration.ofMinutes(1))
                  .apiWrites();
          cluster.advance(Duration.ofMinutes(10));
          assertThat(cluster.apiWrites()).isEqualTo(writes);
        });
    return (int) cluster.apiWrites();
  }
}
