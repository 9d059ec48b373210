package io.acko.adapters.simulation.scenario.campaign;

import org.junit.jupiter.api.Tag;

/** The full seed run of {@code mvn verify}. */
@Tag("slow")
class SeedGateIT extends SeedGateTest {
  @Override
  long defaultSeeds() {
    return 5_000;
  }
}
