package io.acko.adapters.webhook;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import io.acko.adapters.webhook.certificate.CertificateIssuer;
import io.acko.adapters.webhook.certificate.CertificateLoadResult;
import io.acko.adapters.webhook.certificate.CertificateReloader;
import io.acko.adapters.webhook.certificate.CertificateRotation;
import io.acko.adapters.webhook.certificate.CertificateSource;
import io.acko.adapters.webhook.certificate.CertificateTimes;
import io.acko.adapters.webhook.certificate.MountedCertificates;
import io.acko.adapters.webhook.certificate.ReloadableKeyStore;
import io.acko.adapters.webhook.certificate.SelfManagedCertificates;
import io.acko.adapters.webhook.server.AdmissionHandler;
import io.acko.adapters.webhook.server.AdmissionServer;
import io.acko.adapters.webhook.server.DisabledWebhook;
import io.acko.adapters.webhook.server.ServerLimits;
import io.acko.adapters.webhook.server.WebhookServer;
import io.acko.application.port.kubernetes.WebhookCertificateStore;
import io.acko.application.port.runtime.CertificateMetrics;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.usecase.AdmitResource;
import java.util.concurrent.Executor;

/** Binds the admission webhook server and its certificate management. */
public final class WebhookModule extends AbstractModule {
  private final WebhookSettings settings;

  public WebhookModule(WebhookSettings settings) {
    this.settings = settings;
    // Must run before any HTTP server in this process is created.
    ServerLimits.apply();
  }

  @Override
  protected void configure() {
    requireBinding(AdmitResource.class);
    requireBinding(WebhookCertificateStore.class);
    requireBinding(LeaderStatus.class);
    requireBinding(TimeSource.class);
    requireBinding(CertificateMetrics.class);
  }

  @Provides
  @Singleton
  static ReloadableKeyStore keyStore() {
    return new ReloadableKeyStore();
  }

  @Provides
  @Singleton
  CertificateSource source(WebhookCertificateStore store, LeaderStatus leadership) {
    return switch (settings.certificates()) {
      case WebhookSettings.Off _ ->
          (_, _) -> CertificateLoadResult.failed("the webhook is disabled");
      case WebhookSettings.SelfManaged _ ->
          new SelfManagedCertificates(
              store,
              leadership,
              new CertificateRotation(
                  new CertificateIssuer(CertificateTimes.DEFAULT.lifetime()),
                  CertificateTimes.DEFAULT,
                  settings.names()));
      case WebhookSettings.External(var directory) ->
          new MountedCertificates(directory, store, leadership);
    };
  }

  @Provides
  @Singleton
  static CertificateReloader reloader(
      CertificateSource source,
      ReloadableKeyStore keys,
      CertificateMetrics metrics,
      TimeSource time) {
    return new CertificateReloader(source, keys, metrics, time, WebhookSettings.INTERVAL);
  }

  @Provides
  @Singleton
  static CertificateProvisioner keys(CertificateReloader reloader) {
    return reloader::reload;
  }

  @Provides
  @Singleton
  WebhookServer server(
      ReloadableKeyStore keys,
      CertificateReloader reloader,
      AdmitResource admission,
      Executor exchanges) {
    return switch (settings.certificates()) {
      case WebhookSettings.Off _ -> new DisabledWebhook();
      case WebhookSettings.SelfManaged _, WebhookSettings.External _ ->
          new AdmissionServer(
              settings.port(), keys, reloader, new AdmissionHandler(admission), exchanges);
    };
  }
}
