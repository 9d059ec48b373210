package io.acko.adapters.kubernetes.client;

import io.fabric8.kubernetes.client.KubernetesClient;

/**
 * Owns the connections to the API server.
 *
 * @param leaseClient separate, so that Lease renewals do not queue behind lists and watches
 */
public record KubernetesSession(KubernetesClient client, KubernetesClient leaseClient)
    implements AutoCloseable {

  /** Returns the namespace of the current kubeconfig context, as kubectl does. */
  public String namespace() {
    String configured = client.getConfiguration().getNamespace();
    return configured == null || configured.isBlank() ? "default" : configured;
  }

  @Override
  public void close() {
    client.close();
    leaseClient.close();
  }
}
