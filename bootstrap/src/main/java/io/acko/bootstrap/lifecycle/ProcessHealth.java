package io.acko.bootstrap.lifecycle;

import io.acko.adapters.kubernetes.informer.ClusterWatch;
import io.acko.adapters.kubernetes.leader.LeaderElection;
import io.acko.adapters.observability.http.HealthCheck;
import io.acko.adapters.webhook.server.WebhookServer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The liveness and readiness checks.
 *
 * <p>Liveness fails for problems that a restart fixes: stuck reconciles, a stuck webhook or a stale
 * watch. An unreachable API server alone does not make liveness fail.
 *
 * <p>Readiness requires current caches, access to the Lease and, if the webhook is enabled, a
 * certificate. A replica does not have to be the leader to be ready.
 */
public final class ProcessHealth implements HealthCheck {
  /**
   * Readiness fails if a cache was last known to be up to date longer ago than this. The alert
   * AerospikeOperatorWatchStale has the same threshold.
   */
  private static final Duration MAX_WATCH_AGE = Duration.ofMinutes(15);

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
    if (webhook.isStuck()) {
      return Optional.of("admission reviews no longer end");
    }
    return timersAlive.getAsBoolean()
        ? watch
            .staleObject()
            .map(
                what ->
                    "a watch is stale: the API server has a newer version of "
                        + what
                        + " that was never delivered")
        : Optional.of("the reconcile timer thread has stopped, or reconciles no longer end");
  }

  @Override
  public Optional<String> readinessFailure() {
    return watch.synced()
        ? election.notReadyReason().or(webhook::notReadyReason).or(this::brokenWatch)
        : watch.syncError().or(() -> Optional.of("the caches have not synced yet"));
  }

  private Optional<String> brokenWatch() {
    return watch.ages().entrySet().stream()
        .filter(age -> age.getValue().compareTo(MAX_WATCH_AGE) > 0)
        .map(age -> "the watch of " + age.getKey() + " is broken; see the log")
        .findFirst();
  }
}
