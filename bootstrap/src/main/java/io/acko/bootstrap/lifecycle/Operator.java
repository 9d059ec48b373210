package io.acko.bootstrap.lifecycle;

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

/** The life of the process: follow, lead, reconcile, and leave without a trace. */
public final class Operator implements AutoCloseable {
  private static final Duration LISTING = Duration.ofSeconds(1);
  private static final Duration GLANCE = Duration.ofMillis(20);

  private final ReconcileLoop loop;
  private final VirtualThreadReconcileExecutor execution;
  private final LeaderGatedQueue intake;
  private final ClusterWatch watch;
  private final LeaderElection campaign;
  private final TelemetryEndpoint endpoint;
  private final StatusPageServer statusPage;
  private final WebhookServer webhook;
  private final KubernetesSession session;

  public Operator(
      ReconcileLoop loop,
      VirtualThreadReconcileExecutor execution,
      LeaderGatedQueue intake,
      ClusterWatch watch,
      LeaderElection campaign,
      TelemetryEndpoint endpoint,
      StatusPageServer statusPage,
      WebhookServer webhook,
      KubernetesSession session) {
    this.loop = loop;
    this.execution = execution;
    this.intake = intake;
    this.watch = watch;
    this.campaign = campaign;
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
   * Starts everything and returns at once.
   *
   * @param lost called when another process may lead after this one did; the process must end then
   */
  public void start(Runnable lost) {
    endpoint.start();
    statusPage.start();
    watch.start(intake);
    webhook.start();
    campaign.begin(() -> Thread.ofVirtual().name("lead").start(this::leadOnceListed), lost);
  }

  /** A pass before that is only put off; if lists do not come, it is the passes that say so. */
  private void leadOnceListed() {
    long end = System.nanoTime() + LISTING.toNanos();
    try {
      while (!watch.synced() && System.nanoTime() - end < 0) {
        LockSupport.parkNanos(GLANCE.toNanos());
      }
    } finally {
      intake.lead();
    }
  }

  /** Lets passes end, gives the lease up, and closes what is open. */
  @Override
  public void close() {
    loop.stop();
    execution.close();
    // After the passes: what they write may be judged here. Before the caches, which it asks.
    webhook.close();
    watch.close();
    campaign.close();
    endpoint.close();
    statusPage.close();
    session.close();
  }
}
