package io.acko.adapters.simulation.scenario.seedrun;

import org.junit.jupiter.api.Tag;

/** The full seed run of {@code mvn verify}. */
@Tag("slow")
class RandomSeedsIT extends RandomSeedsTest {
  @Override
  long defaultSeeds() {
    return 5_000;
  }
}
