package io.acko.adapters.kubernetes.client;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Makes clients that answer or fail in time and never try again by themselves. */
public final class KubernetesClients {
  private static final String NOWHERE = "kubernetes.default.svc";

  private KubernetesClients() {}

  /** With every request counted. */
  public static KubernetesClient create(
      Optional<Path> kubeconfig, String version, Duration timeout, RequestMetrics tally) {
    int millis = Math.toIntExact(timeout.toMillis());
    // Without a file: KUBECONFIG or ~/.kube/config where there is one, else the pod's account.
    Config found = kubeconfig.map(KubernetesClients::read).orElseGet(() -> inhabited(lookedFor()));
    Config config =
        new ConfigBuilder(found)
            .withUserAgent("acko/" + version)
            .withConnectionTimeout(millis)
            .withRequestTimeout(millis)
            .withRequestRetryBackoffLimit(0)
            .build();
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withHttpClientBuilderConsumer(
            http -> http.addOrReplaceInterceptor("acko-tally", tally.interceptor()))
        .build();
  }

  /** Whether anything says which API server is meant. */
  static boolean leadsSomewhere(Optional<Path> kubeconfig) {
    return kubeconfig.isPresent() || !isGuessed(lookedFor());
  }

  private static Config lookedFor() {
    return load(
        () -> Config.autoConfigure(null), "the file of KUBECONFIG, or else ~/.kube/config,");
  }

  /** Drops the parser's exception, because it quotes the line, which may contain a token. */
  private static Config load(Supplier<Config> parser, String source) {
    try {
      return parser.get();
    } catch (RuntimeException _) {
      throw new IllegalStateException(source + " is not a kubeconfig that can be read");
    }
  }

  private static boolean isGuessed(Config found) {
    return URI.create(found.getMasterUrl()).getHost().equals(NOWHERE)
        && System.getenv("KUBERNETES_SERVICE_HOST") == null;
  }

  private static Config read(Path file) {
    return load(() -> Config.fromKubeconfig(file.toFile()), file.toString());
  }

  /** Where nothing says which API server is meant, the client's library guesses a pod's address. */
  private static Config inhabited(Config found) {
    if (isGuessed(found)) {
      throw new IllegalStateException(
          "no API server: this is not a pod, and neither KUBECONFIG nor ~/.kube/config leads to "
              + "one; name a file with --kubeconfig");
    }
    return found;
  }
}
