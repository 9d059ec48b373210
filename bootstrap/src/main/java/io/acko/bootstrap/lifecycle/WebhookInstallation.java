package io.acko.bootstrap.lifecycle;

import com.google.inject.Inject;
import io.acko.adapters.cli.install.Installer;
import io.acko.adapters.kubernetes.client.KubernetesSession;
import io.acko.adapters.kubernetes.webhook.WebhookInstaller;
import io.acko.adapters.webhook.CertificateProvisioner;
import java.util.ArrayList;
import java.util.List;

/** Installs the webhook: its objects, its certificates and the {@code caBundle}. */
public final class WebhookInstallation implements AutoCloseable {
  private final WebhookInstaller installer;
  private final CertificateProvisioner keys;
  private final KubernetesSession session;

  @Inject
  public WebhookInstallation(
      WebhookInstaller installer, CertificateProvisioner keys, KubernetesSession session) {
    this.installer = installer;
    this.keys = keys;
    this.session = session;
  }

  /**
   * @param selfManaged whether the operator manages the certificates and the {@code caBundle}
   */
  public Installer.Result run(String manifests, boolean selfManaged) {
    List<String> errors = new ArrayList<>(installer.apply(manifests));
    List<String> notes = new ArrayList<>();
    if (errors.isEmpty() && selfManaged) {
      errors.addAll(installer.removeCaInjection());
      keys.provision().ifPresent(errors::add);
    } else if (errors.isEmpty()) {
      // A failure here is only a note. External certificates may be mounted only in the operator's
      // pod, where this command cannot read them.
      keys.provision().ifPresent(notes::add);
    }
    if (errors.isEmpty()) {
      notes.add("the webhook is installed; changes are rejected until the operator is running");
    }
    installer
        .otherConfigurations()
        .forEach(
            competing ->
                notes.add(
                    "another webhook configuration covers the same resources; once its operator "
                        + "is gone, run: kubectl delete "
                        + competing));
    return new Installer.Result(errors, notes);
  }

  @Override
  public void close() {
    session.close();
  }
}
