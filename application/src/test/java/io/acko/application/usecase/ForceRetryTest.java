package io.acko.application.usecase;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.plan.StepOutcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ForceRetryTest {
  private static final StepOutcome ANSWER = new StepOutcome.Conflict("the resource has changed");

  private final List<ForceRetryAnnotation> requests = new ArrayList<>();
  private final ForceRetry retry =
      new ForceRetry(
          (key, annotation) -> {
            assertThat(key).isEqualTo(Clusters.KEY);
            requests.add(annotation);
            return ANSWER;
          });

  @Test
  void setsTheAnnotationAndReturnsTheOutcome() {
    assertThat(retry.force(Clusters.KEY, Clusters.NOON)).isEqualTo(ANSWER);

    assertThat(requests)
        .extracting(ForceRetryAnnotation::annotation)
        .containsExactly("acko.io/force-reconcile");
  }

  /** With equal values, the operator would take the second request for the one it has handled. */
  @Test
  void requestsWithinOneSecondHaveDifferentValues() {
    retry.force(Clusters.KEY, Clusters.NOON);
    retry.force(Clusters.KEY, Clusters.NOON.plusMillis(1));

    assertThat(requests).extracting(ForceRetryAnnotation::value).hasSize(2).doesNotHaveDuplicates();
  }
}
