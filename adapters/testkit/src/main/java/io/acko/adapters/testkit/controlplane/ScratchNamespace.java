package io.acko.adapters.testkit.controlplane;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

/** A uniquely named Kubernetes namespace for one test. */
public final class ScratchNamespace implements AutoCloseable {
  private final KubernetesClient client;
  private final String name;

  private ScratchNamespace(KubernetesClient client, String name) {
    this.client = client;
    this.name = name;
  }

  /** Creates the namespace. The caller remains responsible for closing the client. */
  public static ScratchNamespace create(KubernetesClient client, String prefix) {
    var desired =
        new NamespaceBuilder()
            .withNewMetadata()
            .withGenerateName(prefix + "-")
            .endMetadata()
            .build();
    return new ScratchNamespace(client, client.resource(desired).create().getMetadata().getName());
  }

  public String name() {
    return name;
  }

  /** Deletes the namespace without waiting. */
  @Override
  public void close() {
    client.namespaces().withName(name).delete();
  }
}
