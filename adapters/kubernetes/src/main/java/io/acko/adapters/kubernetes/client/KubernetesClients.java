package io.acko.adapters.kubernetes.client;

import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Creates Kubernetes clients with timeouts and without automatic retries. */
public final class KubernetesClients {
  private static final String FALLBACK_HOST = "kubernetes.default.svc";

  private KubernetesClients() {}

  /**
   * Creates a client that counts its requests.
   *
   * @param context the kubeconfig context; if empty, the current one
   * @throws IllegalStateException if the kubeconfig is missing or invalid, or lacks the context
   */
  public static KubernetesClient create(
      Optional<Path> kubeconfig,
      Optional<String> context,
      String version,
      Duration timeout,
      RequestMetrics metrics) {
    int millis = Math.toIntExact(timeout.toMillis());
    // The default is KUBECONFIG or ~/.kube/config, then the pod's service account.
    Config found =
        kubeconfig
            .map(file -> read(file, context))
            .orElseGet(() -> requireConfigured(autoConfigured(context)));
    context.ifPresent(name -> requireContext(found, name));
    kubeconfig
        .map(Path::toString)
        .or(KubernetesClients::kubeconfigVariable)
        .ifPresent(file -> requireServer(found, file));
    Config config =
        new ConfigBuilder(found)
            // If the user has named a context, autoconfiguration would mix in the credentials of
            // the current context.
            .withAutoConfigure(context.isEmpty() && Boolean.TRUE.equals(found.getAutoConfigure()))
            .withUserAgent("acko/" + version)
            .withConnectionTimeout(millis)
            .withRequestTimeout(millis)
            .withRequestRetryBackoffLimit(0)
            .build();
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withKubernetesSerialization(new LenientSerialization())
        .withHttpClientBuilderConsumer(
            http -> http.addOrReplaceInterceptor("acko-tally", metrics.interceptor()))
        .build();
  }

  /** Returns whether a kubeconfig or an in-cluster configuration is available. */
  static boolean isConfigured(Optional<Path> kubeconfig) {
    return kubeconfig.isPresent() || !isFallback(autoConfigured(Optional.empty()));
  }

  private static Config autoConfigured(Optional<String> context) {
    return load(
        () -> Config.autoConfigure(context.orElse(null)),
        "the file in KUBECONFIG or ~/.kube/config");
  }

  /**
   * Parses a kubeconfig. The parser's exception is dropped, because it quotes the invalid line,
   * which may contain a token.
   */
  private static Config load(Supplier<Config> parser, String source) {
    try {
      return parser.get();
    } catch (RuntimeException _) {
      throw new IllegalStateException(source + " is not a valid kubeconfig");
    }
  }

  /**
   * Returns whether the client library has found no configuration. It then uses the in-cluster
   * address, although this process does not run in a pod.
   */
  private static boolean isFallback(Config found) {
    return URI.create(found.getMasterUrl()).getHost().equals(FALLBACK_HOST)
        && System.getenv("KUBERNETES_SERVICE_HOST") == null;
  }

  private static Config read(Path file, Optional<String> context) {
    return load(() -> Config.fromKubeconfig(context.orElse(null), file.toFile()), file.toString());
  }

  /**
   * Throws if the kubeconfig lacks the named context. The client library would use the current
   * context instead, which may point to another Kubernetes cluster.
   */
  private static void requireContext(Config found, String name) {
    NamedContext selected = found.getCurrentContext();
    if (selected == null || !name.equals(selected.getName())) {
      throw new IllegalStateException(
          "the kubeconfig has no context '"
              + name
              + "'; list them with: kubectl config get-contexts");
    }
  }

  /**
   * Throws if no configuration was found. The client library would fall back to the in-cluster
   * address.
   */
  private static Config requireConfigured(Config found) {
    if (isFallback(found)) {
      throw new IllegalStateException(
          "no API server is configured: not running in a pod, and no KUBECONFIG or "
              + "~/.kube/config was found; specify a file with --kubeconfig");
    }
    return found;
  }

  private static Optional<String> kubeconfigVariable() {
    boolean isRead =
        Boolean.parseBoolean(
            System.getProperty(Config.KUBERNETES_AUTH_TRYKUBECONFIG_SYSTEM_PROPERTY, "true"));
    return Optional.ofNullable(System.getenv("KUBECONFIG"))
        .filter(files -> isRead && !files.isBlank());
  }

  /**
   * Throws if the kubeconfig is missing or has no current context. In a pod, such as a CI runner,
   * the client library would otherwise connect to the Kubernetes cluster of that pod.
   */
  private static void requireServer(Config found, String kubeconfig) {
    if (found.getCurrentContext() == null) {
      throw new IllegalStateException(
          "the kubeconfig "
              + kubeconfig
              + " is missing or has no current context; check it with: kubectl config get-contexts");
    }
  }
}
