package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.disruption.tracking.DisruptionStateTracker;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.Uid;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlannedChangeTest {
  private static final String POD = "demo-0-1";

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void podThatIsAlreadyGoneLeftAsPlannedOnlyIfTheWatchShowedItsEviction(boolean evicted) {
    TestCluster cluster = TestCluster.stable(3);
    Uid uid = cluster.observed().pod(POD).orElseThrow().uid();
    ObservedCluster observed =
        cluster.without(POD).observed().withEvictedPods(evicted ? Set.of(uid) : Set.of());

    assertThat(
            DisruptionStateTracker.update(observed, cluster.now())
                .operatorState()
                .disruption()
                .hasLeftAsPlanned(POD))
        .isEqualTo(evicted);
  }
}
