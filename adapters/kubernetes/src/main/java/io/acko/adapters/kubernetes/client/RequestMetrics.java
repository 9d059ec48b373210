package io.acko.adapters.kubernetes.client;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts API server requests by verb, resource and status code. */
public final class RequestMetrics {
  /** The status code label of a request without a response. */
  private static final String UNANSWERED = "none";

  private final ConcurrentMap<Row, LongAdder> counts = new ConcurrentHashMap<>();

  private record Row(RequestKind kind, String code) {}

  /** Receives the counters. */
  @FunctionalInterface
  public interface CountConsumer {

    /**
     * Receives one counter.
     *
     * @param verb the RBAC verb
     * @param resource the resource and subresource
     * @param code the HTTP status code, or {@code none} if there was no response
     */
    void accept(String verb, String resource, String code, long count);
  }

  /** Passes every counter to the consumer. */
  public void each(CountConsumer consumer) {
    counts.forEach(
        (row, count) ->
            consumer.accept(row.kind().verb(), row.kind().resource(), row.code(), count.sum()));
  }

  Interceptor interceptor() {
    return new Interceptor() {
      @Override
      public void after(
          HttpRequest request,
          HttpResponse<?> response,
          AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        count(request, Integer.toString(response.code()));
      }

      @Override
      public void afterConnectionFailure(HttpRequest request, Throwable failure) {
        count(request, UNANSWERED);
      }
    };
  }

  private void count(HttpRequest request, String code) {
    counts
        .computeIfAbsent(
            new Row(RequestKind.of(request.method(), request.uri()), code), _ -> new LongAdder())
        .increment();
  }
}
