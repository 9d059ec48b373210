package io.acko.adapters.kubernetes;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import com.google.inject.name.Named;
import io.acko.adapters.kubernetes.client.ApiServer;
import io.acko.adapters.kubernetes.client.KubernetesClients;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.KubernetesSession;
import io.acko.adapters.kubernetes.client.KubernetesSettings;
import io.acko.adapters.kubernetes.client.OneShot;
import io.acko.adapters.kubernetes.client.RequestLimit;
import io.acko.adapters.kubernetes.client.RequestTally;
import io.acko.adapters.kubernetes.informer.ClusterWatch;
import io.acko.adapters.kubernetes.informer.ConversionCache;
import io.acko.adapters.kubernetes.informer.InformerClusterObserver;
import io.acko.adapters.kubernetes.informer.InformerClusterWatch;
import io.acko.adapters.kubernetes.informer.InformerTemplateCatalog;
import io.acko.adapters.kubernetes.informer.WholeWatch;
import io.acko.adapters.kubernetes.leader.ApiLeaseStore;
import io.acko.adapters.kubernetes.leader.LeaseCampaign;
import io.acko.adapters.kubernetes.leader.LeaseElector;
import io.acko.adapters.kubernetes.leader.LeaseLeadership;
import io.acko.adapters.kubernetes.leader.LeaseStore;
import io.acko.adapters.kubernetes.read.KubernetesClusterRecords;
import io.acko.adapters.kubernetes.read.KubernetesLatestVersions;
import io.acko.adapters.kubernetes.read.KubernetesSurveyor;
import io.acko.adapters.kubernetes.read.ListingClusterObserver;
import io.acko.adapters.kubernetes.read.ListingTemplateCatalog;
import io.acko.adapters.kubernetes.read.WaitingPods;
import io.acko.adapters.kubernetes.webhook.ApiWebhookInstaller;
import io.acko.adapters.kubernetes.webhook.KubernetesWebhookRegistry;
import io.acko.adapters.kubernetes.webhook.WebhookInstaller;
import io.acko.adapters.kubernetes.write.EventNoticeBoard;
import io.acko.adapters.kubernetes.write.KubernetesClusterAnnotator;
import io.acko.adapters.kubernetes.write.KubernetesClusterEditor;
import io.acko.adapters.kubernetes.write.KubernetesClusterWriter;
import io.acko.adapters.kubernetes.write.KubernetesStatusWriter;
import io.acko.application.port.ClusterAnnotator;
import io.acko.application.port.ClusterEditor;
import io.acko.application.port.ClusterObserver;
import io.acko.application.port.ClusterRecords;
import io.acko.application.port.ClusterWriter;
import io.acko.application.port.LatestVersions;
import io.acko.application.port.Leadership;
import io.acko.application.port.NoticeBoard;
import io.acko.application.port.StatusWriter;
import io.acko.application.port.Surveyor;
import io.acko.application.port.TemplateCatalog;
import io.acko.application.port.Timekeeper;
import io.acko.application.port.WebhookRegistry;
import java.time.Duration;

/**
 * Binds the ports to a Kubernetes API server. It needs {@link KubernetesSettings} and a {@link
 * Timekeeper}; whoever installs it starts the {@link ClusterWatch} and begins the {@link
 * LeaseCampaign}, and closes both, the campaign after the last write, the {@link KubernetesSession}
 * last.
 */
public final class KubernetesModule extends AbstractModule {
  /**
   * The name of the {@link ClusterObserver} and the {@link TemplateCatalog} that look once and keep
   * no cache.
   */
  public static final String UNCACHED = "uncached";

  private static final Duration LEASE_REQUEST = Duration.ofMillis(1500);

  @Override
  protected void configure() {
    requireBinding(KubernetesSettings.class);
    requireBinding(Timekeeper.class);
    bind(ClusterWatch.class).to(WholeWatch.class);
    bind(TemplateCatalog.class).to(InformerTemplateCatalog.class);
    bind(ClusterObserver.class).to(InformerClusterObserver.class);
    bind(Leadership.class).to(LeaseLeadership.class);
    bind(LeaseCampaign.class).to(LeaseLeadership.class);
  }

  @Provides
  @Singleton
  static KubernetesSession session(KubernetesSettings settings, RequestTally tally) {
    return new KubernetesSession(
        KubernetesClients.create(
            settings.kubeconfig(), settings.version(), settings.requestTimeout(), tally),
        KubernetesClients.create(settings.kubeconfig(), settings.version(), LEASE_REQUEST, tally));
  }

  @Provides
  @Singleton
  static RequestTally requestTally() {
    return new RequestTally();
  }

  @Provides
  @Singleton
  public static ApiServer api(
      KubernetesSession session, KubernetesSettings settings, Leadership leadership) {
    RequestLimit limit = new RequestLimit(settings.requestsInFlight(), leadership);
    return new ApiServer(session.client(), settings.requestTimeout(), limit);
  }

  @Provides
  @Singleton
  static KubernetesFailureMapper mapper() {
    return new KubernetesFailureMapper();
  }

  @Provides
  @Singleton
  static ConversionCache conversions() {
    return new ConversionCache();
  }

  @Provides
  @Singleton
  static InformerClusterWatch watch(
      KubernetesSession session,
      KubernetesSettings settings,
      ConversionCache conversions,
      Timekeeper time) {
    return new InformerClusterWatch(
        session.client(), settings.namespaces(), settings.selector(), conversions, time);
  }

  @Provides
  @Singleton
  static InformerTemplateCatalog templates(KubernetesSession session) {
    return new InformerTemplateCatalog(session.client());
  }

  @Provides
  @Singleton
  static WholeWatch wholeWatch(InformerClusterWatch clusters, InformerTemplateCatalog templates) {
    return new WholeWatch(clusters, templates);
  }

  @Provides
  @Singleton
  static WebhookRegistry webhookRegistry(
      ApiServer api, KubernetesFailureMapper mapper, KubernetesSettings settings) {
    return new KubernetesWebhookRegistry(api, mapper, settings.webhook(), settings.fieldManager());
  }

  @Provides
  @Singleton
  static WebhookInstaller webhookInstaller(
      KubernetesSession session, ApiServer api, KubernetesSettings settings) {
    return new ApiWebhookInstaller(session.client(), api, settings.webhook());
  }

  @Provides
  @Singleton
  static InformerClusterObserver observer(
      InformerClusterWatch watch, ConversionCache conversions, OneShot reader) {
    return new InformerClusterObserver(watch, conversions, new WaitingPods(reader));
  }

  @Provides
  @Singleton
  public static ClusterWriter writer(
      ApiServer api, KubernetesFailureMapper mapper, KubernetesSettings settings) {
    return new KubernetesClusterWriter(api.forLeader(), mapper, settings.fieldManager());
  }

  @Provides
  @Singleton
  static StatusWriter statusWriter(
      ApiServer api, KubernetesFailureMapper mapper, KubernetesSettings settings) {
    return new KubernetesStatusWriter(api.forLeader(), mapper, settings.fieldManager());
  }

  @Provides
  @Singleton
  static ClusterAnnotator annotator(ApiServer api, KubernetesFailureMapper mapper) {
    return new KubernetesClusterAnnotator(api, mapper);
  }

  @Provides
  @Singleton
  static OneShot oneShot(ApiServer api, KubernetesFailureMapper mapper) {
    return new OneShot(api, mapper);
  }

  @Provides
  @Singleton
  @Named(UNCACHED)
  static ClusterObserver uncachedObserver(OneShot reader) {
    return new ListingClusterObserver(reader);
  }

  @Provides
  @Singleton
  @Named(UNCACHED)
  static TemplateCatalog uncachedTemplates(OneShot reader) {
    return new ListingTemplateCatalog(reader);
  }

  @Provides
  @Singleton
  static ClusterRecords records(OneShot reader) {
    return new KubernetesClusterRecords(reader);
  }

  @Provides
  @Singleton
  static Surveyor surveyor(ApiServer api, OneShot reader) {
    return new KubernetesSurveyor(api, reader);
  }

  @Provides
  @Singleton
  static LatestVersions latest(ApiServer api, KubernetesFailureMapper mapper) {
    return new KubernetesLatestVersions(api, mapper);
  }

  @Provides
  @Singleton
  static ClusterEditor editor(ApiServer api, KubernetesFailureMapper mapper) {
    return new KubernetesClusterEditor(api, mapper);
  }

  @Provides
  @Singleton
  static NoticeBoard noticeBoard(
      ApiServer api, KubernetesFailureMapper mapper, Timekeeper time, KubernetesSettings settings) {
    return new EventNoticeBoard(api.forLeader(), mapper, time, settings.lease().identity());
  }

  @Provides
  @Singleton
  static LeaseLeadership leadership(
      KubernetesSession session, KubernetesSettings settings, Timekeeper time) {
    KubernetesSettings.LeaseSettings lease = settings.lease();
    ApiServer api = new ApiServer(session.leaseClient(), LEASE_REQUEST);
    LeaseStore store = new ApiLeaseStore(api, lease.namespace(), lease.name());
    return new LeaseLeadership(
        new LeaseElector(store, lease, System::nanoTime, time), lease.retryPeriod());
  }
}
