package io.acko.adapters.testkit.controlplane;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Sends requests to an API server with a short timeout and no retries. */
final class ApiProbe implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 5_000;

  private final Path kubeconfig;
  private @Nullable KubernetesClient client;

  ApiProbe(Path kubeconfig) {
    this.kubeconfig = kubeconfig;
  }

  /** Throws unless the request succeeds. */
  void get(String path) {
    if (client().raw(path) == null) {
      throw new IllegalStateException(path + " not found");
    }
  }

  boolean isThere(String path) {
    try {
      get(path);
      return true;
    } catch (RuntimeException notYet) {
      return false;
    }
  }

  /** Created lazily, because the server's certificate may not exist yet. */
  private synchronized KubernetesClient client() {
    if (client == null) {
      Config config =
          new ConfigBuilder(Config.fromKubeconfig(kubeconfig.toFile()))
              .withRequestTimeout(TIMEOUT_MILLIS)
              .withConnectionTimeout(TIMEOUT_MILLIS)
              .withRequestRetryBackoffLimit(0)
              .build();
      client = new KubernetesClientBuilder().withConfig(config).build();
    }
    return client;
  }

  @Override
  public synchronized void close() {
    if (client != null) {
      client.close();
      client = null;
    }
  }
}
