package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.contracts.WebhookCertificateStoreContract;
import io.acko.application.port.kubernetes.WebhookCertificateStore;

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
