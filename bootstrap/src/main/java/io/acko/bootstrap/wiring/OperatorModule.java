package io.acko.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import io.acko.adapters.aerospike.AerospikeModule;
import io.acko.adapters.kubernetes.KubernetesModule;
import io.acko.adapters.kubernetes.client.KubernetesSession;
import io.acko.adapters.kubernetes.client.KubernetesSettings;
import io.acko.adapters.kubernetes.client.RequestTally;
import io.acko.adapters.kubernetes.informer.ClusterWatch;
import io.acko.adapters.kubernetes.leader.LeaseCampaign;
import io.acko.adapters.observability.ObservabilityModule;
import io.acko.adapters.observability.http.HealthCheck;
import io.acko.adapters.observability.http.TelemetryEndpoint;
import io.acko.adapters.observability.metrics.ApiRequests;
import io.acko.adapters.observability.metrics.PassQueue;
import io.acko.adapters.observability.metrics.WatchAges;
import io.acko.adapters.statuspage.StatusPageModule;
import io.acko.adapters.statuspage.http.StatusPageServer;
import io.acko.adapters.statuspage.page.Overview;
import io.acko.adapters.webhook.WebhookModule;
import io.acko.adapters.webhook.WebhookSettings;
import io.acko.adapters.webhook.server.WebhookServer;
import io.acko.application.admission.AdmitResource;
import io.acko.application.port.ClusterObserver;
import io.acko.application.port.Leadership;
import io.acko.application.port.PassJournal;
import io.acko.application.port.TemplateCatalog;
import io.acko.application.port.Timekeeper;
import io.acko.application.reconcile.QueueState;
import io.acko.application.reconcile.ReconcileCluster;
import io.acko.application.reconcile.ReconcileLoop;
import io.acko.bootstrap.config.OperatorSettings;
import io.acko.bootstrap.lifecycle.LeaderIntake;
import io.acko.bootstrap.lifecycle.Operator;
import io.acko.bootstrap.lifecycle.ProcessHealth;
import io.acko.bootstrap.lifecycle.VirtualThreadExecution;
import io.acko.domain.cluster.ClusterKey;
import io.acko.domain.reconciliation.Reconciliation;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The operator against a real API server and real database servers. */
public final class OperatorModule extends AbstractModule {
  /** The operator's version, part of what a breaker takes for its input. */
  public static final String VERSION = "0.1.0";

  private final OperatorSettings settings;
  private final String identity;
  private final Timekeeper time;

  /**
   * @param identity names this process and no other
   * @param time the clock; tests move it
   */
  public OperatorModule(OperatorSettings settings, String identity, Timekeeper time) {
    this.settings = settings;
    this.identity = identity;
    this.time = time;
  }

  @Override
  protected void configure() {
    install(new CoreModule(new Reconciliation(VERSION, settings.breaker(), settings.delays())));
    install(new KubernetesModule());
    install(new AerospikeModule());
    install(new ObservabilityModule(settings.telemetryPort(), VERSION));
    install(new StatusPageModule(settings.statusPagePort()));
    install(new WebhookModule(webhook()));
    bind(Timekeeper.class).toInstance(time);
    bind(KubernetesSettings.class).toInstance(kubernetes());
  }

  private KubernetesSettings kubernetes() {
    OperatorSettings.LeaseChoice lease = settings.lease();
    return new KubernetesSettings(
        settings.kubeconfig(),
        Set.copyOf(settings.namespaces()),
        settings.selector(),
        new KubernetesSettings.LeaseSettings(
            lease.namespace(),
            lease.name(),
            identity,
            lease.duration(),
            lease.renewDeadline(),
            lease.retryPeriod()),
        settings.requestTimeout(),
        settings.requestsInFlight(),
        KubernetesSettings.FIELD_MANAGER,
        VERSION,
        KubernetesSettings.WebhookObjects.of(lease.namespace(), settings.webhook().name()));
  }

  private WebhookSettings webhook() {
    OperatorSettings.WebhookChoice choice = settings.webhook();
    return new WebhookSettings(
        switch (choice.mode()) {
          case OFF -> new WebhookSettings.Off();
          case SELF_MANAGED -> new WebhookSettings.SelfManaged();
          case GIVEN -> new WebhookSettings.Given(choice.certificates());
        },
        choice.port(),
        choice.name() + "-webhook",
        settings.lease().namespace(),
        choice.url());
  }

  @Provides
  @Singleton
  static AdmitResource admission(TemplateCatalog templates, ClusterObserver clusters) {
    return new AdmitResource(templates, clusters);
  }

  @Provides
  @Singleton
  VirtualThreadExecution execution() {
    return new VirtualThreadExecution(time, settings.passTimeout(), settings.drainTime());
  }

  @Provides
  @Singleton
  static Predicate<ClusterKey> shard(ClusterWatch watch) {
    return watch::isSelected;
  }

  @Provides
  @Singleton
  ReconcileLoop loop(
      ReconcileCluster reconcile,
      VirtualThreadExecution execution,
      Timekeeper time,
      PassJournal journal) {
    return new ReconcileLoop(reconcile, execution, time, journal, settings.delays());
  }

  @Provides
  @Singleton
  static LeaderIntake intake(ReconcileLoop loop, ClusterWatch watch) {
    return new LeaderIntake(loop, watch::isSelected);
  }

  @Provides
  @Singleton
  static HealthCheck health(
      ClusterWatch watch, VirtualThreadExecution execution, WebhookServer webhook) {
    return new ProcessHealth(watch, execution, webhook);
  }

  @Provides
  @Singleton
  static Supplier<Overview> overview(ClusterWatch watch, Leadership leadership, Timekeeper time) {
    return () ->
        new Overview(watch.clusters(), leadership.holds(), watch.following(), VERSION, time.now());
  }

  @Provides
  @Singleton
  static WatchAges watchAges(ClusterWatch watch) {
    return watch::ages;
  }

  @Provides
  @Singleton
  static PassQueue passQueue(ReconcileLoop loop) {
    return () -> {
      QueueState state = loop.queueState();
      return new PassQueue.Standing(
          state.clusters(), state.waiting(), state.running(), state.overdue(), state.longest());
    };
  }

  @Provides
  @Singleton
  static ApiRequests apiRequests(RequestTally tally) {
    return row -> tally.each(row::tell);
  }

  @Provides
  @Singleton
  static Operator operator(
      ReconcileLoop loop,
      VirtualThreadExecution execution,
      LeaderIntake intake,
      ClusterWatch watch,
      LeaseCampaign campaign,
      TelemetryEndpoint endpoint,
      StatusPageServer statusPage,
      WebhookServer webhook,
      KubernetesSession session) {
    return new Operator(
        loop, execution, intake, watch, campaign, endpoint, statusPage, webhook, session);
  }
}
