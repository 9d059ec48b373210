package io.acko.application.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.ReconcileInputHash;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.status.ClusterStatus;
import org.junit.jupiter.api.Test;

class UnsavedTrialTest {
  private static final CircuitBreaker RESULT =
      new CircuitBreaker(BreakerClosedState.CLEAN, ReconcileInputHash.NONE, 1);

  @Test
  void doesNotApplyToAnEarlierGenerationFromAStaleCache() {
    UnsavedTrial trial = new UnsavedTrial(2, CircuitBreaker.NEW, RESULT);

    assertThat(trial.applyTo(generation(1))).isEqualTo(generation(1));
    assertThat(trial.applyTo(generation(2)).status().breaker()).isEqualTo(RESULT);
  }

  private static ClusterResource generation(long generation) {
    return Clusters.resource(Clusters.spec(3), generation, ClusterStatus.NONE);
  }
}
