package io.acko.adapters.simulation.scenario.seedrun;

import org.junit.jupiter.api.Tag;

/** The seed run of {@code mvn verify}. It is long enough to check the required coverage. */
@Tag("slow")
class RandomSeedsIT extends RandomSeedsTest {
  @Override
  long defaultSeeds() {
    return 1_000;
  }
}
