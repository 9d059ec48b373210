package io.acko.adapters.testkit.apiclient;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.testkit.apiserver.Request;
import io.acko.adapters.testkit.apiserver.Response;
import io.acko.adapters.testkit.apiserver.WatchStreams;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.StandardWebSocketBuilder;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketResponse;
import io.fabric8.kubernetes.client.http.WebSocketUpgradeResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import tools.jackson.databind.json.JsonMapper;

/** An HTTP client that handles each request synchronously in the simulated API server. */
final class InProcessClient
    extends StandardHttpClient<
        InProcessClient,
        SimulatedHttp,
        StandardHttpClientBuilder<InProcessClient, SimulatedHttp, ?>> {
  private static final JsonMapper READER = new JsonMapper();

  /** The WebSocket close code for a connection that ended abnormally. */
  private static final int CUT_OFF = 1006;

  private final SimulatedHttp http;

  @SuppressWarnings("unchecked")
  InProcessClient(
      StandardHttpClientBuilder<InProcessClient, SimulatedHttp, ?> builder,
      AtomicBoolean closed,
      SimulatedHttp http) {
    super(
        (StandardHttpClientBuilder<
                InProcessClient,
                SimulatedHttp,
                StandardHttpClientBuilder<InProcessClient, SimulatedHttp, ?>>)
            builder,
        closed);
    this.http = http;
  }

  @Override
  public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
      StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
    Request asked = read(request);
    // When the list request of an informer fails, the simulation waits for the retry. Such a
    // request has a limit parameter. The simulation must not wait for two other kinds of list:
    // discovery requests (limit=1), which are repeated only after a long real-time delay, and
    // lists of Nodes, which have no informer.
    boolean list =
        !asked.query().getOrDefault("limit", "1").equals("1")
            && !request.uri().getPath().endsWith("/nodes");
    if (list) {
      http.onRequest(asked);
    }
    Optional<TransportFaults.Fault> injected = http.faults().faultFor(asked);
    if (injected.isPresent()) {
      if (list) {
        http.expectRetry(asked);
      }
      return switch (injected.get()) {
        case TransportFaults.Fault.Answer(Response response) ->
            CompletableFuture.completedFuture(
                new InProcessHttpResponse(request, response, consumer));
        case TransportFaults.Fault.Loss(String message) ->
            CompletableFuture.failedFuture(new IOException(message));
      };
    }
    return http.handler()
        .answer(asked)
        .<CompletableFuture<HttpResponse<AsyncBody>>>map(
            response ->
                CompletableFuture.completedFuture(
                    new InProcessHttpResponse(request, response, consumer)))
        .orElseGet(
            () -> CompletableFuture.failedFuture(new InterruptedIOException("request timed out")));
  }

  @Override
  public CompletableFuture<WebSocketResponse> buildWebSocketDirect(
      StandardWebSocketBuilder builder, WebSocket.Listener listener) {
    StandardHttpRequest request = builder.asHttpRequest();
    Request asked = read(request);
    http.onRequest(asked);
    Optional<TransportFaults.Fault> injected = http.faults().faultFor(asked);
    if (injected.isPresent()) {
      http.expectRetry(asked);
      return switch (injected.get()) {
        case TransportFaults.Fault.Answer(Response response) ->
            CompletableFuture.completedFuture(
                new WebSocketResponse(
                    new WebSocketUpgradeResponse(
                        request, response.code(), InProcessHttpResponse.headers(response)),
                    new IOException("WebSocket upgrade failed: " + response.code())));
        case TransportFaults.Fault.Loss(String message) ->
            CompletableFuture.failedFuture(new IOException(message));
      };
    }
    Stream stream = new Stream(listener, asked);
    listener.onOpen(stream);
    stream.follow();
    return CompletableFuture.completedFuture(
        new WebSocketResponse(new WebSocketUpgradeResponse(request, 101), stream));
  }

  private static Request read(StandardHttpRequest request) {
    String body = Optional.ofNullable(request.bodyString()).orElse("");
    JsonValue document =
        body.isBlank() ? JsonObject.EMPTY : JsonConverter.read(READER.readTree(body));
    String type = Optional.ofNullable(request.getContentType()).orElse("application/json");
    return Request.of(request.method(), request.uri(), type, document);
  }

  @Override
  protected void doClose() {
    // Only watches hold resources, and they close them.
  }

  /** The client side of a watch. */
  private final class Stream implements WebSocket, WatchStreams.Sink {
    private final WebSocket.Listener listener;
    private final Request asked;
    private boolean over;
    private WatchStreams.@org.jspecify.annotations.Nullable Stream source;

    Stream(WebSocket.Listener listener, Request asked) {
      this.listener = listener;
      this.asked = asked;
    }

    void follow() {
      source = http.streams().open(asked, this);
    }

    @Override
    public void event(JsonObject event) {
      // After a 410, the client lists again on a real timer. Wait for that list, because otherwise
      // hours of virtual time could pass.
      if (!isClosed() && event.get("type").equals(Optional.of(JsonValue.of("ERROR")))) {
        http.expectRetry(asked);
      }
      listener.onMessage(this, JsonPrinter.print(event));
    }

    @Override
    public void ended() {
      if (!isClosed()) {
        http.expectRetry(asked);
      }
      over = true;
      listener.onClose(this, CUT_OFF, "connection lost");
    }

    @Override
    public boolean send(ByteBuffer buffer) {
      return false;
    }

    @Override
    public boolean sendClose(int code, String reason) {
      if (over) {
        return false;
      }
      over = true;
      if (source != null) {
        source.close();
      }
      listener.onClose(this, code, reason);
      return true;
    }

    @Override
    public long queueSize() {
      return 0;
    }

    @Override
    public void request() {
      // No flow control: the simulation schedules the events.
    }
  }
}
