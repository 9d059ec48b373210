package io.acko.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import com.google.inject.name.Named;
import io.acko.adapters.aerospike.AerospikeModule;
import io.acko.adapters.crd.cron.UnixCronCalendar;
import io.acko.adapters.kubernetes.KubernetesModule;
import io.acko.adapters.kubernetes.client.KubernetesSettings;
import io.acko.adapters.kubernetes.client.RequestMetrics;
import io.acko.adapters.kubernetes.informer.ClusterWatch;
import io.acko.adapters.kubernetes.leader.LeaderElection;
import io.acko.adapters.observability.ObservabilityModule;
import io.acko.adapters.observability.http.HealthCheck;
import io.acko.adapters.observability.metrics.ApiRequests;
import io.acko.adapters.observability.metrics.BackupCache;
import io.acko.adapters.observability.metrics.UnreadableObjects;
import io.acko.adapters.observability.metrics.WatchAges;
import io.acko.adapters.statuspage.StatusPageModule;
import io.acko.adapters.statuspage.page.Overview;
import io.acko.adapters.webhook.WebhookModule;
import io.acko.adapters.webhook.WebhookSettings;
import io.acko.adapters.webhook.server.WebhookServer;
import io.acko.adapters.wiring.CoreModule;
import io.acko.application.observer.TemplateResolvingObserver;
import io.acko.application.port.kubernetes.BackupRepository;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.JobRepository;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.application.port.runtime.CronCalendar;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.ReconcileExecutor;
import io.acko.application.port.runtime.ReconcileExecutor.WorkQueueState;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.queue.ReconcileLoop;
import io.acko.application.usecase.AdmitResource;
import io.acko.application.usecase.ReconcileBackup;
import io.acko.application.usecase.ReconcileCluster;
import io.acko.bootstrap.config.OperatorSettings;
import io.acko.bootstrap.lifecycle.BackupController;
import io.acko.bootstrap.lifecycle.HttpExchangeExecutor;
import io.acko.bootstrap.lifecycle.LeaderGatedQueue;
import io.acko.bootstrap.lifecycle.Operator;
import io.acko.bootstrap.lifecycle.ProcessHealth;
import io.acko.bootstrap.lifecycle.VirtualThreadReconcileExecutor;
import io.acko.domain.backup.BackupPlanner;
import io.acko.domain.backup.job.BackupJob;
import io.acko.domain.reconcile.ReconcilePlanner;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Wires the operator to a real API server and real Aerospike nodes. */
public final class OperatorModule extends AbstractModule {
  /**
   * The operator version. The circuit breaker includes it in the hash with which it detects that
   * the input of a reconcile has changed, so an operator upgrade counts as such a change.
   */
  public static final String VERSION = "0.3.0";

  /**
   * Every request has a much shorter timeout, so only a reconcile that hangs reaches this limit.
   */
  private static final Duration RECONCILE_TIMEOUT = Duration.ofMinutes(5);

  private final OperatorSettings settings;
  private final String identity;
  private final TimeSource time;

  /**
   * @param identity the leader election identity, unique to this process
   */
  public OperatorModule(OperatorSettings settings, String identity, TimeSource time) {
    this.settings = settings;
    this.identity = identity;
    this.time = time;
  }

  private String image() {
    return settings.jobImage().orElse(BackupJob.localImage(VERSION));
  }

  @Override
  protected void configure() {
    install(
        new CoreModule(
            new ReconcilePlanner(VERSION, settings.breaker(), settings.delays()), image()));
    install(new KubernetesModule());
    install(new AerospikeModule());
    install(new ObservabilityModule(settings.telemetryPort(), VERSION));
    install(new StatusPageModule(settings.statusPagePort()));
    install(new WebhookModule(webhook()));
    bind(CronCalendar.class).toInstance(new UnixCronCalendar());
    bind(ReconcileExecutor.class).to(VirtualThreadReconcileExecutor.class);
    bind(Operator.class).in(Singleton.class);
    bind(TimeSource.class).toInstance(time);
    bind(KubernetesSettings.class).toInstance(kubernetes());
  }

  private KubernetesSettings kubernetes() {
    OperatorSettings.LeaseConfig lease = settings.lease();
    return new KubernetesSettings(
        settings.kubeconfig(),
        Optional.empty(),
        Set.copyOf(settings.namespaces()),
        new KubernetesSettings.LeaseSettings(
            lease.namespace(),
            lease.name(),
            identity,
            lease.duration(),
            lease.renewDeadline(),
            lease.retryPeriod()),
        settings.requestTimeout(),
        settings.requestsInFlight(),
        VERSION,
        KubernetesSettings.WebhookObjects.of(lease.namespace(), settings.webhook().name()));
  }

  private WebhookSettings webhook() {
    OperatorSettings.WebhookConfig choice = settings.webhook();
    return new WebhookSettings(
        switch (choice.mode()) {
          case OFF -> new WebhookSettings.Off();
          case SELF_MANAGED -> new WebhookSettings.SelfManaged();
          case EXTERNAL -> new WebhookSettings.External(choice.certificates());
        },
        choice.port(),
        choice.name() + "-webhook",
        settings.lease().namespace(),
        choice.url());
  }

  @Provides
  @Singleton
  static AdmitResource admission(
      TemplateRepository templates, ClusterObserver clusters, CronCalendar calendar) {
    return new AdmitResource(templates, clusters, calendar);
  }

  @Provides
  @Singleton
  VirtualThreadReconcileExecutor execution(
      TimeSource time, @Named(KubernetesModule.REQUESTS_WAIT) BooleanSupplier requestsWait) {
    return new VirtualThreadReconcileExecutor(
        time, requestsWait, RECONCILE_TIMEOUT, settings.shutdownGracePeriod());
  }

  @Provides
  @Singleton
  ReconcileLoop loop(
      ReconcileCluster reconcile,
      ReconcileExecutor execution,
      TimeSource time,
      ReconcileListener listener) {
    return new ReconcileLoop(reconcile, execution, time, listener, settings.delays());
  }

  @Provides
  @Singleton
  static LeaderGatedQueue leaderGatedQueue(ReconcileLoop loop, ClusterWatch watch) {
    return new LeaderGatedQueue(loop, watch::contains);
  }

  @Provides
  @Singleton
  ReconcileBackup reconcileBackup(
      BackupRepository resources,
      JobRepository jobs,
      ClusterObserver clusters,
      UnwatchedResourceReader unwatched,
      TemplateRepository templates,
      AerospikeInfoReader nodes,
      CronCalendar calendar,
      LeaderStatus leadership,
      TimeSource time) {
    return new ReconcileBackup(
        new BackupPlanner(settings.breaker(), image()),
        resources,
        jobs,
        new TemplateResolvingObserver(clusters, templates, time),
        unwatched,
        nodes,
        calendar,
        leadership,
        time);
  }

  @Provides
  @Singleton
  BackupController backups(
      ReconcileBackup reconcile,
      ClusterWatch watch,
      TimeSource time,
      @Named(KubernetesModule.REQUESTS_WAIT) BooleanSupplier requestsWait) {
    // Backups get their own executor, because an executor has only one timer.
    return new BackupController(reconcile, watch, execution(time, requestsWait), time);
  }

  @Provides
  @Singleton
  static HealthCheck health(
      ClusterWatch watch,
      VirtualThreadReconcileExecutor execution,
      WebhookServer webhook,
      BackupController backups,
      LeaderElection election) {
    return new ProcessHealth(
        watch, () -> execution.isAlive() && backups.isAlive(), webhook, election);
  }

  @Provides
  @Singleton
  static Supplier<Overview> overview(ClusterWatch watch, LeaderStatus leadership, TimeSource time) {
    return () ->
        new Overview(
            watch.clusters(), leadership.isLeader(), watch.isWatching(), VERSION, time.now());
  }

  @Provides
  @Singleton
  static BackupCache backupCache(BackupRepository backups) {
    return backups::list;
  }

  @Provides
  @Singleton
  static WatchAges watchAges(ClusterWatch watch) {
    return watch::ages;
  }

  @Provides
  static UnreadableObjects unreadable(ClusterWatch watch) {
    return watch::unreadable;
  }

  /**
   * Each HTTP server gets its own executor, so that an overloaded server does not affect the other
   * server.
   */
  @Provides
  static Executor exchanges() {
    return new HttpExchangeExecutor();
  }

  @Provides
  @Singleton
  static Supplier<WorkQueueState> workQueue(ReconcileLoop loop) {
    return loop::queueState;
  }

  @Provides
  @Singleton
  static ApiRequests apiRequests(RequestMetrics tally) {
    return row -> tally.each(row::accept);
  }
}
