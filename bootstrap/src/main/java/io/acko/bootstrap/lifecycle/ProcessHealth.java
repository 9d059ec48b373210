package io.acko.bootstrap.lifecycle;

import io.acko.adapters.kubernetes.informer.ClusterWatch;
import io.acko.adapters.kubernetes.leader.LeaderElection;
import io.acko.adapters.observability.http.HealthCheck;
import io.acko.adapters.webhook.server.WebhookServer;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The liveness and readiness checks.
 *
 * <p>Liveness fails if a timer thread has died or a watch is stale, because a restart fixes both.
 * An unreachable API server does not fail it. Readiness requires synced caches, access to the Lease
 * and, if the webhook is enabled, a certificate. It does not depend on leadership.
 */
public final class ProcessHealth implements HealthCheck {
  private final ClusterWatch watch;
  private final BooleanSupplier timersAlive;
  private final WebhookServer webhook;
  private final LeaderElection election;

  public ProcessHealth(
      ClusterWatch watch,
      BooleanSupplier timersAlive,
      WebhookServer webhook,
      LeaderElection election) {
    this.watch = watch;
    this.timersAlive = timersAlive;
    this.webhook = webhook;
    this.election = election;
  }

  @Override
  public Optional<String> livenessFailure() {
    return timersAlive.getAsBoolean()
        ? watch
            .staleObject()
            .map(
                what ->
                    "a watch is stale: the API server has a newer version of "
                        + what
                        + " that was never delivered")
        : Optional.of("the reconcile timer thread has stopped");
  }

  @Override
  public Optional<String> readinessFailure() {
    return watch.synced()
        ? election.notReadyReason().or(webhook::notReadyReason)
        : watch.syncError().or(() -> Optional.of("the caches have not synced yet"));
  }
}
