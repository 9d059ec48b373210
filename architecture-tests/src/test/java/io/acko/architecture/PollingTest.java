package io.acko.architecture;

import static io.acko.domain.Clusters.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Aerospike nodes are polled, except while the circuit breaker is open. */
class PollingTest {
  private static final Instant LATER = NOON.plusSeconds(60);

  private final ReconcilePlanner reconciliation =
      new ReconcilePlanner("1.0.0", CircuitBreakerConfig.DEFAULT);

  private static ObservedCluster with(ObservedCluster view, ClusterStatus status) {
    return ObservedCluster.of(
            Clusters.resource(view.resource().spec(), 1, status),
            view.objects(),
            view.pods(),
            view.kubernetes().seenUpTo())
        .withNodes(view.aerospike().nodes());
  }

  private ReconcileResult reconcileRun(ObservedCluster view, Instant at) {
    ReconcileDecision decision = reconciliation.plan(view, at);
    return reconciliation.complete(decision, List.of(), at);
  }

  @Test
  void pollsStableClusterOncePerMinute() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ObservedCluster running =
        Clusters.withPods(
            Clusters.after(bare, reconciliation.plan(bare, NOON).plan().steps()), 3, 3);
    ObservedCluster settled = with(running, reconcileRun(running, NOON).status().orElseThrow());
    assertThat(reconcileRun(settled, LATER).requeue().at())
        .contains(LATER.plus(Duration.ofMinutes(1)));
    assertThat(reconciliation.nodesToQuery(settled)).hasSize(3);
  }

  @Test
  void pollsWhileBreakerIsOpen() {
    JsonObject config = Clusters.config().with("xdr", JsonObject.EMPTY);
    ClusterSpec spec = ClusterSpec.read(Clusters.specDocument(3).with("aerospikeConfig", config));
    ObservedCluster running = Clusters.withPods(Clusters.bare(Clusters.resource(spec)), 3, 3);
    assertThat(reconciliation.nodesToQuery(running)).hasSize(3);
    ClusterStatus open = reconcileRun(running, NOON).status().orElseThrow();
    assertThat(open.breaker()).isNotEqualTo(CircuitBreaker.NEW);
    assertThat(reconciliation.nodesToQuery(with(running, open))).hasSize(3);
    assertThat(reconcileRun(with(running, open), LATER).requeue().at())
        .contains(LATER.plus(Duration.ofMinutes(1)));
  }
}
