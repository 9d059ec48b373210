package io.acko.adapters.kubernetes.client;

import io.fabric8.kubernetes.client.KubernetesClient;

/** Owns the connections to the API server. */
public final class KubernetesSession implements AutoCloseable {
  private final KubernetesClient client;
  private final KubernetesClient leaseClient;

  /**
   * @param leaseClient separate, so that Lease renewals do not queue behind lists and watches
   */
  public KubernetesSession(KubernetesClient client, KubernetesClient leaseClient) {
    this.client = client;
    this.leaseClient = leaseClient;
  }

  /** Returns the client for everything except the Lease. */
  public KubernetesClient client() {
    return client;
  }

  /** Returns the client for the Lease. */
  public KubernetesClient leaseClient() {
    return leaseClient;
  }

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
