package io.acko.application.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.application.usecase.ReconcileCluster;
import io.acko.domain.Clusters;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.PodAdmission;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The Lease can expire in the middle of a step. */
class DeposedLeaderTest {
  private final FakeCommander servers = new FakeCommander();

  @Test
  void sendsNoFurtherCommandAfterLeaseExpires() {
    List<AdminCommand> orders =
        List.of(new AdminCommand.AlumniReset(), new AdminCommand.Recluster());
    var step =
        new WriteStep.SendInfoCommands(
            Clusters.resource(Clusters.spec(1)).names().self(), List.of(), orders);

    IoResponse answer =
        leadingForOneOrder()
            .perform(Clusters.KEY, new IoRequest.SendCommands(step, Duration.ofSeconds(1)));

    assertThat(servers.sent()).containsExactly(orders.getFirst());
    assertThat(answer).asString().contains("no longer the leader");
  }

  private record Idle() implements ResourceWriter {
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
      return Optional.empty();
    }
  }

  private ReconcileCluster leadingForOneOrder() {
    return new ReconcileCluster(
        new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT),
        _ -> new ReadResult.NotFound<>(),
        (_, _) -> UnwatchedResources.NOT_QUERIED,
        (_, _) -> {
          throw new AssertionError("not asked for");
        },
        (_, _) -> new TreeMap<>(),
        servers,
        new Idle(),
        (_, _, _) -> new StepOutcome.Unchanged(),
        (_, _) -> {},
        () -> servers.sent().isEmpty(),
        () -> Clusters.NOON);
  }
}
