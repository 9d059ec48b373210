package io.acko.adapters.kubernetes.client;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.domain.failure.ApiRequest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends single requests to the API server and returns the raw response.
 *
 * <p>The typed fabric8 operations are not used for writes: they add reads and retries, drop unknown
 * fields and hide the Retry-After header.
 *
 * <p>Informers do not use this class, so the {@link ConcurrencyLimiter} never delays a cache.
 */
public final class RestClient {
  /** How much longer than the HTTP timeout this class waits before it cancels a request itself. */
  private static final Duration GRACE = Duration.ofMillis(500);

  private final KubernetesClient client;
  private final String address;
  private final Duration timeout;
  private final ConcurrencyLimiter limit;

  public RestClient(KubernetesClient client, Duration timeout) {
    this(client, timeout, ConcurrencyLimiter.none());
  }

  public RestClient(KubernetesClient client, Duration timeout, ConcurrencyLimiter limit) {
    this.limit = limit;
    this.client = client;
    this.timeout = timeout;
    String master = client.getMasterUrl().toString();
    this.address = master.endsWith("/") ? master.substring(0, master.length() - 1) : master;
  }

  /** The media type of a request body. */
  public enum ContentType {
    JSON("application/json"),
    APPLY("application/apply-patch+yaml"),
    JSON_PATCH("application/json-patch+json"),
    MERGE_PATCH("application/merge-patch+json"),
    /** Merges lists by their merge key, such as conditions by type. */
    STRATEGIC_PATCH("application/strategic-merge-patch+json");

    private final String mediaType;

    ContentType(String mediaType) {
      this.mediaType = mediaType;
    }
  }

  /** Returns a client that sends only while this replica is the leader. */
  public RestClient forLeader() {
    return new RestClient(client, timeout, limit.forLeader());
  }

  /** Returns whether requests are waiting because of the concurrency limit. */
  public boolean hasWaitingRequests() {
    return limit.hasWaitingRequests();
  }

  public ApiResponse get(ApiPath path) {
    return inTurn(request(path), describe("GET", path, JsonObject.EMPTY));
  }

  public ApiResponse patch(ApiPath path, ContentType contentType, JsonValue body) {
    return send("PATCH", path, contentType, body);
  }

  public ApiResponse create(ApiPath path, JsonValue body) {
    return send("POST", path, ContentType.JSON, body);
  }

  public ApiResponse replace(ApiPath path, JsonValue body) {
    return send("PUT", path, ContentType.JSON, body);
  }

  public ApiResponse delete(ApiPath path, JsonValue options) {
    return send("DELETE", path, ContentType.JSON, options);
  }

  private ApiResponse send(String method, ApiPath path, ContentType contentType, JsonValue body) {
    return inTurn(
        request(path).method(method, contentType.mediaType, JsonPrinter.print(body)),
        describe(method, path, body));
  }

  private static ApiRequest describe(String method, ApiPath path, JsonValue body) {
    return RequestKind.of(method, URI.create(path.text())).with(body.asMap());
  }

  private HttpRequest.Builder request(ApiPath path) {
    return client
        .getHttpClient()
        .newHttpRequestBuilder()
        .uri(address + path.text())
        .setHeader("Accept", "application/json");
  }

  /** Waits until the concurrency limit allows the request, and then sends it. */
  private ApiResponse inTurn(HttpRequest.Builder request, ApiRequest described) {
    return limit.execute(
        timeout,
        left ->
            execute(
                request.timeout(left.toMillis(), TimeUnit.MILLISECONDS).build(), described, left));
  }

  private ApiResponse execute(HttpRequest request, ApiRequest described, Duration left) {
    CompletableFuture<HttpResponse<String>> sent =
        client.getHttpClient().sendAsync(request, String.class);
    try {
      return convert(described, sent.get(left.plus(GRACE).toMillis(), TimeUnit.MILLISECONDS));
    } catch (ExecutionException failed) {
      return new ApiResponse.NoResponse(Optional.ofNullable(failed.getCause()).orElse(failed));
    } catch (TimeoutException late) {
      sent.cancel(true);
      return new ApiResponse.NoResponse(late);
    } catch (InterruptedException stopped) {
      sent.cancel(true);
      Thread.currentThread().interrupt();
      return new ApiResponse.NoResponse(stopped);
    }
  }

  private ApiResponse convert(ApiRequest request, HttpResponse<String> response) {
    JsonObject body = JsonConverter.parseObject(response.body());
    return response.isSuccessful()
        ? new ApiResponse.Accepted(body)
        : new ApiResponse.Rejected(request, response.code(), retryAfter(response), body);
  }

  private static Optional<Duration> retryAfter(HttpResponse<String> response) {
    return response.headers("Retry-After").stream()
        .filter(text -> text.matches("\\d{1,6}"))
        .map(text -> Duration.ofSeconds(Long.parseLong(text)))
        .findFirst();
  }
}
