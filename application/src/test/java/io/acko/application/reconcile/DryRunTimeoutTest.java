package io.acko.application.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.application.usecase.ReconcileCluster;
import io.acko.domain.Clusters;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.observation.PodAdmission;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DryRunTimeoutTest {
  private static final Duration ONE_TRY = Duration.ofSeconds(10);

  private Instant now = Clusters.NOON;
  private int tries;

  @Test
  void slowDryRunsDoNotBlockWrites() {
    ObservedCluster fresh = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ReconcileCluster useCase = useCase(fresh);
    WriteStep.Apply step =
        DryRun.of(
                new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT).plan(fresh, now).plan(),
                fresh)
            .getFirst();
    List<WriteStep.Apply> many = Collections.nCopies(1000, step);

    IoResponse answer =
        useCase.perform(Clusters.KEY, new IoRequest.DryRunApply(fresh.resource(), many));

    assertThat(answer).isEqualTo(new IoResponse.DryRunCompleted(List.of()));
    assertThat(tries).isPositive();
    assertThat(Duration.between(Clusters.NOON, now))
        .isLessThan(ReconcileTimeouts.DRY_RUN.plus(ONE_TRY.multipliedBy(2)));
  }

  private ReconcileCluster useCase(ObservedCluster cluster) {
    return new ReconcileCluster(
        new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT),
        _ -> new ReadResult.Found<>(cluster),
        (_, _) -> UnwatchedResources.NOT_QUERIED,
        (_, _) -> new LiveVersionReader.Read(ObservedResourceVersions.of(cluster)),
        (_, _) -> new TreeMap<>(),
        new FakeCommander(),
        slowly(),
        (_, _, _) -> new StepOutcome.Unchanged(),
        (_, _) -> {},
        () -> true,
        () -> now);
  }

  private ResourceWriter slowly() {
    return new ResourceWriter() {
      @Override
      public PodAdmission dryRunPod(ClusterKey cluster, JsonObject pod) {
        return new PodAdmission.Admitted();
      }

      @Override
      public StepOutcome write(ClusterResource owner, WriteStep.ApiWrite step) {
        return new StepOutcome.Unchanged();
      }

      @Override
      public Optional<Failure> dryRun(ClusterResource owner, WriteStep.Apply step) {
        tries++;
        now = now.plus(ONE_TRY);
        return Optional.empty();
      }
    };
  }
}
