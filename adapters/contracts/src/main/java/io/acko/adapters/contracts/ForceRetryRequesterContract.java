package io.acko.adapters.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.ForceRetryRequester;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The contract of every {@link ForceRetryRequester} implementation. */
public abstract class ForceRetryRequesterContract {
  private static final ForceRetryAnnotation FORCE =
      new ForceRetryAnnotation(ForceRetryAnnotation.ANNOTATION, "true");

  protected abstract ContractEnvironment environment();

  protected abstract ForceRetryRequester annotator();

  @Test
  void addsAnnotationAndKeepsOthers() {
    ClusterResource cluster = environment().createCluster(Map.of("mine", "kept"), Set.of());

    assertThat(annotator().annotate(cluster.key(), FORCE)).isInstanceOf(StepOutcome.Done.class);

    assertThat(environment().cluster(cluster.key()).orElseThrow().annotations())
        .containsEntry(ForceRetryAnnotation.ANNOTATION, "true")
        .containsEntry("mine", "kept");
    assertThat(environment().cluster(cluster.key()).orElseThrow().retryToken()).contains(FORCE);
  }

  @Test
  void doesNotChangeSpec() {
    ClusterResource cluster = environment().createCluster();

    annotator().annotate(cluster.key(), FORCE);

    assertThat(environment().cluster(cluster.key()).orElseThrow().generation())
        .isEqualTo(cluster.generation());
  }

  @Test
  void missingClusterIsTransientFailure() {
    StepOutcome outcome =
        annotator()
            .annotate(
                new ClusterKey(environment().createCluster().key().namespace(), "missing"), FORCE);

    assertThat(outcome)
        .isInstanceOfSatisfying(
            StepOutcome.Failed.class,
            failed -> assertThat(failed.failure().kind()).isEqualTo(FailureKind.TRANSIENT));
  }
}
