package io.acko.domain.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.spec.Uid;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class JournalTest {
  private static final Uid POD = new Uid("old");

  private static Journal withRepair(RestartReason reason, Optional<RefillPlan> refill) {
    return new Journal(
        List.of(
            new Disruption(
                new DisruptionType.Repair(reason, refill),
                new TreeMap<>(Map.of("demo-0-1", POD)),
                /* wasReady= */ false,
                "A0",
                Clusters.NOON)));
  }

  /** A repair by refill skips the checks of the pod's files, which a lost pod must not do. */
  @Test
  void replacementOfALostPodIsNoRepairByRefill() {
    RefillPlan plan = new RefillPlan(List.of("test"), /* awaitsMigrations= */ true);

    assertThat(withRepair(RestartReason.NODE_LOST, Optional.empty()).repairsByRefill(POD))
        .isFalse();
    assertThat(withRepair(RestartReason.MANUAL_RESTART, Optional.of(plan)).repairsByRefill(POD))
        .isTrue();
  }
}
