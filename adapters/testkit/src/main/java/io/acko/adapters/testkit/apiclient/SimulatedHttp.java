package io.acko.adapters.testkit.apiclient;

import io.acko.adapters.testkit.apiserver.ApiRequestHandler;
import io.acko.adapters.testkit.apiserver.Request;
import io.acko.adapters.testkit.apiserver.WatchStreams;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** Connects a fabric8 client to the simulated API server. */
public final class SimulatedHttp implements HttpClient.Factory {
  private static final int RECONNECT_MILLIS = 1;

  private final ApiRequestHandler handler;
  private final WatchStreams streams;
  private final QueuedExecutor executor;
  private TransportFaults faults = TransportFaults.NONE;

  /** The paths of the failed lists and watches that the client has not retried yet. */
  private final Set<List<String>> unanswered = new HashSet<>();

  public SimulatedHttp(ApiRequestHandler handler, WatchStreams streams, QueuedExecutor executor) {
    this.handler = handler;
    this.streams = streams;
    this.executor = executor;
  }

  /** Sets the faults for subsequent requests. */
  public void setFaults(TransportFaults faults) {
    this.faults = faults;
  }

  /** Creates a client with retries disabled, like the operator's. */
  public KubernetesClient client() {
    Config config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("http://simulated")
            .withRequestRetryBackoffLimit(0)
            .withWatchReconnectInterval(RECONNECT_MILLIS)
            .build();
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withHttpClientFactory(this)
        .withTaskExecutor(executor)
        .build();
  }

  /** Runs the client's tasks until it has reopened all interrupted watches. */
  public void settle() {
    executor.runUntil(unanswered::isEmpty);
  }

  ApiRequestHandler handler() {
    return handler;
  }

  WatchStreams streams() {
    return streams;
  }

  TransportFaults faults() {
    return faults;
  }

  /** Records that the client will retry a failed list or watch. */
  void expectRetry(Request request) {
    unanswered.add(request.path());
  }

  /** Records that the client sent a request. */
  void onRequest(Request request) {
    unanswered.remove(request.path());
  }

  /** Stops waiting for retries, because the client was closed. */
  public void forget() {
    unanswered.clear();
  }

  @Override
  public HttpClient.Builder newBuilder() {
    return new Builder(this);
  }

  private static final class Builder
      extends StandardHttpClientBuilder<InProcessClient, SimulatedHttp, Builder> {
    Builder(SimulatedHttp factory) {
      super(factory);
    }

    @Override
    public InProcessClient build() {
      return new InProcessClient(
          this, client == null ? new AtomicBoolean() : client.getClosed(), clientFactory);
    }

    @Override
    protected Builder newInstance(SimulatedHttp factory) {
      return new Builder(factory);
    }
  }
}
