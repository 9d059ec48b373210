package io.acko.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import com.google.inject.util.Modules;
import io.acko.adapters.kubernetes.client.KubernetesSession;
import io.acko.adapters.kubernetes.webhook.WebhookInstaller;
import io.acko.adapters.webhook.CertificateProvisioner;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.TimeSource;
import io.acko.bootstrap.config.OperatorSettings;
import io.acko.bootstrap.lifecycle.WebhookInstallation;

/**
 * Wires the webhook installer, which writes without holding the Lease. Every write has a
 * precondition, so it cannot overwrite a running operator's changes.
 */
public final class InstallerModule extends AbstractModule {
  private final OperatorSettings settings;
  private final String identity;
  private final TimeSource time;

  public InstallerModule(OperatorSettings settings, String identity, TimeSource time) {
    this.settings = settings;
    this.identity = identity;
    this.time = time;
  }

  @Override
  protected void configure() {
    install(
        Modules.override(new OperatorModule(settings, identity, time))
            .with(
                new AbstractModule() {
                  @Override
                  protected void configure() {
                    bind(LeaderStatus.class).toInstance(() -> true);
                  }
                }));
  }

  @Provides
  @Singleton
  WebhookInstallation installation(
      WebhookInstaller installer, CertificateProvisioner keys, KubernetesSession session) {
    boolean selfManaged = settings.webhook().mode() == OperatorSettings.WebhookMode.SELF_MANAGED;
    return new WebhookInstallation(installer, keys, session, selfManaged);
  }
}
