package io.acko.bootstrap.lifecycle;

import com.google.inject.Inject;
import io.acko.adapters.kubernetes.client.KubernetesSession;
import io.acko.adapters.kubernetes.informer.ClusterWatch;
import io.acko.adapters.kubernetes.leader.LeaderElection;
import io.acko.adapters.observability.http.TelemetryEndpoint;
import io.acko.adapters.statuspage.http.StatusPageServer;
import io.acko.adapters.webhook.server.WebhookServer;
import io.acko.application.queue.ReconcileLoop;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/** Starts and stops the components of the operator process in the required order. */
public final class Operator implements AutoCloseable {
  private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration SYNC_POLL_INTERVAL = Duration.ofMillis(20);

  private final ReconcileLoop loop;
  private final VirtualThreadReconcileExecutor executor;
  private final LeaderGatedQueue queue;
  private final BackupController backups;
  private final ClusterWatch watch;
  private final LeaderElection election;
  private final TelemetryEndpoint endpoint;
  private final StatusPageServer statusPage;
  private final WebhookServer webhook;
  private final KubernetesSession session;

  @Inject
  public Operator(
      ReconcileLoop loop,
      VirtualThreadReconcileExecutor executor,
      LeaderGatedQueue queue,
      BackupController backups,
      ClusterWatch watch,
      LeaderElection election,
      TelemetryEndpoint endpoint,
      StatusPageServer statusPage,
      WebhookServer webhook,
      KubernetesSession session) {
    this.loop = loop;
    this.executor = executor;
    this.queue = queue;
    this.backups = backups;
    this.watch = watch;
    this.election = election;
    this.endpoint = endpoint;
    this.statusPage = statusPage;
    this.webhook = webhook;
    this.session = session;
  }

  /** Returns a leader election identity that is unique to this process. */
  public static String newIdentity() {
    try {
      return InetAddress.getLocalHost().getHostName() + "_" + UUID.randomUUID();
    } catch (UnknownHostException e) {
      return "acko_" + UUID.randomUUID();
    }
  }

  /**
   * Starts all components without blocking.
   *
   * @param lost called when leadership is lost; the process must then exit
   */
  public void start(Runnable lost) {
    endpoint.start();
    statusPage.start();
    backups.start();
    watch.start(queue);
    webhook.start();
    election.start(() -> Thread.ofVirtual().name("lead").start(this::leadAfterSync), lost);
  }

  /**
   * Waits briefly for the caches to sync, and then starts reconciling. If the caches have not
   * synced by then, the reconciles report the problem.
   */
  private void leadAfterSync() {
    long end = System.nanoTime() + SYNC_TIMEOUT.toNanos();
    try {
      while (!watch.synced() && System.nanoTime() - end < 0) {
        LockSupport.parkNanos(SYNC_POLL_INTERVAL.toNanos());
      }
    } finally {
      queue.onLeadershipAcquired();
      backups.onLeadershipAcquired();
    }
  }

  /** Waits for running reconciles, releases the Lease and closes all components. */
  @Override
  public void close() {
    loop.stop();
    backups.stop();
    executor.close();
    backups.close();
    // Close the webhook after the reconciles, because their writes may call it. Close it before the
    // caches, because it reads them.
    webhook.close();
    watch.close();
    election.close();
    endpoint.close();
    statusPage.close();
    session.close();
  }
}
