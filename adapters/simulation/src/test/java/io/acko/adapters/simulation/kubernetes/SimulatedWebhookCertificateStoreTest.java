package io.acko.adapters.simulation.kubernetes;

import io.acko.application.port.kubernetes.WebhookCertificateStore;
import io.acko.application.port.kubernetes.WebhookCertificateStoreContract;

class SimulatedWebhookCertificateStoreTest extends WebhookCertificateStoreContract {
  private final SimulatedWebhookCertificateStore registry = new SimulatedWebhookCertificateStore();

  @Override
  protected WebhookCertificateStore registry() {
    return registry;
  }

  @Override
  protected void install() {
    registry.install("mutating", 2);
    registry.install("validating", 2);
  }
}
