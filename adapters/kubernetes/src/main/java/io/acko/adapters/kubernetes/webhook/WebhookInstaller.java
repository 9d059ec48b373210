package io.acko.adapters.kubernetes.webhook;

import java.util.List;

/** Installs the webhook's objects with the credentials of the user who runs the CLI. */
public interface WebhookInstaller {

  /**
   * Applies all objects in a YAML text, replacing ACKO's objects of the same name.
   *
   * @return error messages; empty on success
   */
  List<String> apply(String manifests);

  /** Removes the cert-manager CA injection annotations, and returns any error messages. */
  List<String> removeCaInjection();

  /** Returns the kind and name of other webhook configurations for the {@code acko.io} group. */
  List<String> otherConfigurations();
}
