package io.acko.adapters.kubernetes;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import com.google.inject.name.Named;
import io.acko.adapters.kubernetes.client.ConcurrencyLimiter;
import io.acko.adapters.kubernetes.client.KubernetesClients;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.KubernetesSession;
import io.acko.adapters.kubernetes.client.KubernetesSettings;
import io.acko.adapters.kubernetes.client.RequestMetrics;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.adapters.kubernetes.informer.ClusterWatch;
import io.acko.adapters.kubernetes.informer.CompositeWatch;
import io.acko.adapters.kubernetes.informer.ConversionCache;
import io.acko.adapters.kubernetes.informer.InformerClusterObserver;
import io.acko.adapters.kubernetes.informer.InformerClusterWatch;
import io.acko.adapters.kubernetes.informer.InformerTemplateRepository;
import io.acko.adapters.kubernetes.leader.ApiLeaseStore;
import io.acko.adapters.kubernetes.leader.LeaderElection;
import io.acko.adapters.kubernetes.leader.LeaderElectionLoop;
import io.acko.adapters.kubernetes.leader.LeaseElector;
import io.acko.adapters.kubernetes.leader.LeaseStore;
import io.acko.adapters.kubernetes.read.KubernetesClusterReader;
import io.acko.adapters.kubernetes.read.KubernetesLiveVersionReader;
import io.acko.adapters.kubernetes.read.KubernetesUnwatchedResourceReader;
import io.acko.adapters.kubernetes.read.ListingClusterObserver;
import io.acko.adapters.kubernetes.read.ListingTemplateRepository;
import io.acko.adapters.kubernetes.read.OperatorLocator;
import io.acko.adapters.kubernetes.webhook.KubernetesWebhookCertificateStore;
import io.acko.adapters.kubernetes.webhook.WebhookInstaller;
import io.acko.adapters.kubernetes.write.KubernetesBackupClient;
import io.acko.adapters.kubernetes.write.KubernetesBackupRepository;
import io.acko.adapters.kubernetes.write.KubernetesClusterEditor;
import io.acko.adapters.kubernetes.write.KubernetesEventRecorder;
import io.acko.adapters.kubernetes.write.KubernetesForceRetryRequester;
import io.acko.adapters.kubernetes.write.KubernetesJobRepository;
import io.acko.adapters.kubernetes.write.KubernetesResourceWriter;
import io.acko.adapters.kubernetes.write.KubernetesStatusWriter;
import io.acko.application.port.kubernetes.BackupClient;
import io.acko.application.port.kubernetes.BackupRepository;
import io.acko.application.port.kubernetes.ClusterEditor;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.ClusterReader;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.application.port.kubernetes.ForceRetryRequester;
import io.acko.application.port.kubernetes.JobRepository;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.application.port.kubernetes.StatusWriter;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.application.port.kubernetes.WebhookCertificateStore;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.TimeSource;
import io.acko.domain.failure.Reading;
import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Binds the Kubernetes ports. Requires {@link KubernetesSettings} and a {@link TimeSource}.
 *
 * <p>The caller starts the {@link ClusterWatch} and the {@link LeaderElection}. On shutdown, it
 * closes the election after the last write, and the {@link KubernetesSession} last.
 */
public final class KubernetesModule extends AbstractModule {
  /**
   * The binding name of the {@link ClusterObserver} and {@link TemplateRepository} that use no
   * informers, and of the {@link JobRepository} for the CLI.
   */
  public static final String UNCACHED = "uncached";

  /** The binding name of a supplier that returns whether API requests are waiting to be sent. */
  public static final String REQUESTS_WAIT = "requestsWait";

  /** The timeout of a request for the leader election Lease. */
  private static final Duration LEASE_REQUEST = Duration.ofMillis(1500);

  @Override
  protected void configure() {
    requireBinding(KubernetesSettings.class);
    requireBinding(TimeSource.class);
    bind(TemplateRepository.class).to(InformerTemplateRepository.class);
    bind(EventRecorder.class).to(KubernetesEventRecorder.class);
    bind(LeaderStatus.class).to(LeaderElectionLoop.class);
    bind(LeaderElection.class).to(LeaderElectionLoop.class);
    bind(RequestMetrics.class).toInstance(new RequestMetrics());
    bind(KubernetesFailureMapper.class).toInstance(new KubernetesFailureMapper());
    bind(ConversionCache.class).toInstance(new ConversionCache());
    construct(ClusterWatch.class, CompositeWatch.class);
    construct(InformerClusterObserver.class, InformerClusterObserver.class);
    construct(UncachedReader.class, UncachedReader.class);
    construct(ForceRetryRequester.class, KubernetesForceRetryRequester.class);
    construct(ClusterReader.class, KubernetesClusterReader.class);
    construct(UnwatchedResourceReader.class, KubernetesUnwatchedResourceReader.class);
    construct(LiveVersionReader.class, KubernetesLiveVersionReader.class);
    construct(ClusterEditor.class, KubernetesClusterEditor.class);
  }

  /**
   * Binds a type to a singleton. Guice calls the only public constructor of the implementation, and
   * injects its arguments.
   */
  @SuppressWarnings("unchecked") // A constructor creates instances of its own class.
  private <T> void construct(Class<T> type, Class<? extends T> implementation) {
    bind(type)
        .toConstructor((Constructor<T>) implementation.getConstructors()[0])
        .in(Singleton.class);
  }

  /**
   * Returns an error as a value. Guice calls a provider that throws again for every dependent
   * binding, which would repeat a failed login many times.
   */
  @Provides
  @Singleton
  static Reading<KubernetesClients> clients(KubernetesSettings settings) {
    try {
      return new Reading.Known<>(KubernetesClients.of(settings.kubeconfig(), settings.context()));
    } catch (IllegalStateException unusable) {
      return new Reading.Unknown<>(String.valueOf(unusable.getMessage()));
    }
  }

  @Provides
  @Singleton
  static KubernetesSession session(
      Reading<KubernetesClients> configured, KubernetesSettings settings, RequestMetrics metrics) {
    return switch (configured) {
      case Reading.Unknown<KubernetesClients>(String why) -> throw new IllegalStateException(why);
      case Reading.Known(KubernetesClients clients) ->
          new KubernetesSession(
              clients.create(settings.version(), settings.requestTimeout(), metrics),
              clients.create(settings.version(), LEASE_REQUEST, metrics));
    };
  }

  @Provides
  @Singleton
  public static RestClient api(
      KubernetesSession session, KubernetesSettings settings, LeaderStatus leadership) {
    ConcurrencyLimiter limit = new ConcurrencyLimiter(settings.requestsInFlight(), leadership);
    return new RestClient(session.client(), settings.requestTimeout(), limit);
  }

  /** Adds the operator's location to each observation. Its namespace is that of the Lease. */
  @Provides
  static ClusterObserver observer(InformerClusterObserver caches, KubernetesSettings settings) {
    OperatorLocator locator =
        OperatorLocator.of(
            settings.lease().namespace(), settings.usesServiceAccount(System.getenv()));
    return key -> caches.observe(key).map(locator::addTo);
  }

  @Provides
  @Singleton
  @Named(REQUESTS_WAIT)
  static BooleanSupplier requestsWait(RestClient api) {
    return api::hasWaitingRequests;
  }

  @Provides
  @Singleton
  static InformerClusterWatch watch(
      KubernetesSession session,
      KubernetesSettings settings,
      ConversionCache conversions,
      TimeSource time) {
    return new InformerClusterWatch(session.client(), settings.namespaces(), conversions, time);
  }

  @Provides
  @Singleton
  static InformerTemplateRepository templates(KubernetesSession session) {
    return new InformerTemplateRepository(session.client());
  }

  @Provides
  @Singleton
  static WebhookCertificateStore certificateStore(
      RestClient api, KubernetesFailureMapper mapper, KubernetesSettings settings) {
    return new KubernetesWebhookCertificateStore(
        api, mapper, settings.webhook(), KubernetesSettings.FIELD_MANAGER);
  }

  @Provides
  @Singleton
  static WebhookInstaller webhookInstaller(
      KubernetesSession session, RestClient api, KubernetesSettings settings) {
    return new WebhookInstaller(session.client(), api, settings.webhook());
  }

  @Provides
  @Singleton
  public static ResourceWriter writer(RestClient api, KubernetesFailureMapper mapper) {
    return new KubernetesResourceWriter(api.forLeader(), mapper, KubernetesSettings.FIELD_MANAGER);
  }

  @Provides
  @Singleton
  static StatusWriter statusWriter(RestClient api, KubernetesFailureMapper mapper) {
    return new KubernetesStatusWriter(api.forLeader(), mapper, KubernetesSettings.FIELD_MANAGER);
  }

  @Provides
  @Singleton
  @Named(UNCACHED)
  static ClusterObserver uncachedObserver(UncachedReader reader) {
    return new ListingClusterObserver(reader);
  }

  @Provides
  @Singleton
  @Named(UNCACHED)
  static TemplateRepository uncachedTemplates(UncachedReader reader) {
    return new ListingTemplateRepository(reader);
  }

  @Provides
  @Singleton
  static BackupClient backupClient(RestClient api, KubernetesFailureMapper mapper) {
    return new KubernetesBackupClient(api, mapper);
  }

  @Provides
  @Singleton
  static KubernetesEventRecorder eventRecorder(
      RestClient api,
      KubernetesFailureMapper mapper,
      TimeSource time,
      KubernetesSettings settings) {
    return new KubernetesEventRecorder(api.forLeader(), mapper, time, settings.lease().identity());
  }

  @Provides
  @Singleton
  static BackupRepository backups(
      InformerClusterWatch caches,
      RestClient api,
      KubernetesFailureMapper mapper,
      KubernetesEventRecorder events) {
    return new KubernetesBackupRepository(
        caches, api.forLeader(), mapper, events, KubernetesSettings.FIELD_MANAGER);
  }

  @Provides
  @Singleton
  static JobRepository jobs(RestClient api, KubernetesFailureMapper mapper) {
    return new KubernetesJobRepository(api.forLeader(), mapper, KubernetesSettings.FIELD_MANAGER);
  }

  /** Provides the repository for the CLI, which writes without being the leader. */
  @Provides
  @Named(UNCACHED)
  static JobRepository jobsOfUser(RestClient api, KubernetesFailureMapper mapper) {
    return new KubernetesJobRepository(api, mapper, KubernetesSettings.FIELD_MANAGER);
  }

  @Provides
  @Singleton
  static LeaderElectionLoop leadership(
      KubernetesSession session, KubernetesSettings settings, TimeSource time) {
    KubernetesSettings.LeaseSettings lease = settings.lease();
    RestClient api = new RestClient(session.leaseClient(), LEASE_REQUEST);
    LeaseStore store = new ApiLeaseStore(api, lease.namespace(), lease.name());
    return new LeaderElectionLoop(
        new LeaseElector(store, lease, System::nanoTime, time), lease.retryPeriod());
  }
}
