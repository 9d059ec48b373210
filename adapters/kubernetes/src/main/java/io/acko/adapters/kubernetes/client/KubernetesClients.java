package io.acko.adapters.kubernetes.client;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.okhttp.OkHttpClientFactory;
import java.net.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import okhttp3.OkHttpClient;

/**
 * Creates Kubernetes clients that connect as kubectl does, with timeouts and without automatic
 * retries.
 */
public final class KubernetesClients {
  private final KubeconfigContext context;
  private final Optional<ApiProxy> proxy;
  private final Optional<ApiTls> tls;
  private final ConnectionInterceptor interceptor;

  KubernetesClients(KubeconfigContext context, Map<String, String> environment) {
    this.context = context;
    proxy = ApiProxy.select(context.server(), context.cluster().text("proxy-url"), environment);
    Login login = new Login(context, InstantSource.system());
    tls =
        context.server().isHttps()
            ? Optional.of(new ApiTls(context, login.certificate(), environment))
            : Optional.empty();
    interceptor = new ConnectionInterceptor(context, login, proxy);
  }

  /**
   * Reads the connection settings, and gets the credentials that all created clients share.
   *
   * @param kubeconfig if empty, the same files as kubectl, then the pod's service account
   * @param context the kubeconfig context; if empty, the current one
   * @throws IllegalStateException if a setting is missing, invalid or unsupported, or if a
   *     credential plugin fails. The message is for the user, and contains no secret.
   */
  public static KubernetesClients of(Optional<Path> kubeconfig, Optional<String> context) {
    Map<String, String> environment = System.getenv();
    return new KubernetesClients(
        KubeconfigContext.select(kubeconfig, context, environment), environment);
  }

  /** Creates a client that has its own connections and counts its requests. */
  public KubernetesClient create(String version, Duration timeout, RequestMetrics metrics) {
    int millis = Math.toIntExact(timeout.toMillis());
    Config config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl(context.server().toString())
            .withNamespace(context.namespace())
            .withUserAgent("acko/" + version)
            .withConnectionTimeout(millis)
            .withRequestTimeout(millis)
            .withRequestRetryBackoffLimit(0)
            .build();
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withHttpClientFactory(new Transport())
        .withKubernetesSerialization(new LenientSerialization())
        .withHttpClientBuilderConsumer(
            http -> http.addOrReplaceInterceptor("acko-tally", metrics.interceptor()))
        .build();
  }

  private final class Transport extends OkHttpClientFactory {
    @Override
    protected void additionalConfig(OkHttpClient.Builder http) {
      proxy.ifPresentOrElse(used -> used.configure(http), () -> http.proxy(Proxy.NO_PROXY));
      tls.ifPresent(settings -> settings.configure(http));
      http.addInterceptor(interceptor);
    }
  }
}
