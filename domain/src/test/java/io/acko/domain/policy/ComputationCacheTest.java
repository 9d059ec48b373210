package io.acko.domain.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.admission.ValidatedSpec;
import io.acko.domain.observation.ClusterResource;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ComputationCacheTest {
  private final ComputationCache cache = new ComputationCache();

  @Test
  void reusesResultOfThisAndThePreviousReconcile() {
    ValidatedSpec first = cache.get(validation(3));
    ComputationCache second = cache.next();

    assertThat(cache.get(validation(3))).isSameAs(first);
    assertThat(second.get(validation(3))).isSameAs(first);
    assertThat(second.next().get(validation(3))).isSameAs(first);
  }

  @Test
  void recomputesForChangedArguments() {
    ValidatedSpec first = cache.get(validation(3));

    assertThat(cache.next().get(validation(9)))
        .isEqualTo(validation(9).compute())
        .isNotEqualTo(first);
  }

  @Test
  void dropsResultThatOneReconcileDidNotUse() {
    ValidatedSpec first = cache.get(validation(3));

    assertThat(cache.next().next().get(validation(3))).isNotSameAs(first);
  }

  @Test
  void keepsAppliedSpecAsArgumentOfValidation() {
    ClusterResource resource = Clusters.resource(Clusters.spec(3));
    ClusterResource applied =
        resource.withStatus(resource.status().withAppliedSpec(resource.rawSpec()));

    assertThat(applied.withoutObservedState().status().appliedSpec()).contains(resource.rawSpec());
  }

  private static Computation.Validation validation(int size) {
    return new Computation.Validation(Clusters.resource(Clusters.spec(size)), Set.of());
  }
}
