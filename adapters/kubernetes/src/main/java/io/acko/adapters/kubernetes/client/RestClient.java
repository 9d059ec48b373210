package io.acko.adapters.kubernetes.client;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends one request and gives its one answer, whatever it is.
 *
 * <p>Writes do not go through the client's typed operations: those add reads and retries of their
 * own, drop what their model does not know, and hide the Retry-After header.
 *
 * <p>Watches and their lists do not come by here, so the {@link ConcurrencyLimiter} holds up no
 * cache.
 */
public final class RestClient {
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

  /** What a request carries and how the API server is to read it. */
  public enum ContentType {
    JSON("application/json"),
    APPLY("application/apply-patch+yaml"),
    JSON_PATCH("application/json-patch+json"),
    MERGE_PATCH("application/merge-patch+json"),
    /** Joins lists by the key that their type declares, as conditions by their type. */
    STRATEGIC_PATCH("application/strategic-merge-patch+json");

    private final String mediaType;

    ContentType(String mediaType) {
      this.mediaType = mediaType;
    }
  }

  /** The same, but it sends nothing unless this process leads at that moment. */
  public RestClient forLeader() {
    return new RestClient(client, timeout, limit.forLeader());
  }

  public ApiResponse get(ApiPath path) {
    return inTurn(request(path));
  }

  public ApiResponse patch(ApiPath path, ContentType form, JsonValue body) {
    return send("PATCH", path, form, body);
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

  private ApiResponse send(String method, ApiPath path, ContentType form, JsonValue body) {
    return inTurn(request(path).method(method, form.mediaType, JsonPrinter.print(body)));
  }

  private HttpRequest.Builder request(ApiPath path) {
    return client
        .getHttpClient()
        .newHttpRequestBuilder()
        .uri(address + path.text())
        .setHeader("Accept", "application/json");
  }

  private ApiResponse inTurn(HttpRequest.Builder request) {
    return limit.inTurn(
        timeout,
        left -> answer(request.timeout(left.toMillis(), TimeUnit.MILLISECONDS).build(), left));
  }

  private ApiResponse answer(HttpRequest request, Duration left) {
    CompletableFuture<HttpResponse<String>> sent =
        client.getHttpClient().sendAsync(request, String.class);
    try {
      return answer(sent.get(left.plus(GRACE).toMillis(), TimeUnit.MILLISECONDS));
    } catch (ExecutionException failed) {
      return new ApiResponse.Unanswered(Optional.ofNullable(failed.getCause()).orElse(failed));
    } catch (TimeoutException late) {
      sent.cancel(true);
      return new ApiResponse.Unanswered(late);
    } catch (InterruptedException stopped) {
      sent.cancel(true);
      Thread.currentThread().interrupt();
      return new ApiResponse.Unanswered(stopped);
    }
  }

  private ApiResponse answer(HttpResponse<String> response) {
    JsonObject body = JsonConverter.parseObject(response.body());
    return response.isSuccessful()
        ? new ApiResponse.Accepted(body)
        : new ApiResponse.Rejected(response.code(), retryAfter(response), body);
  }

  private static Optional<Duration> retryAfter(HttpResponse<String> response) {
    return response.headers("Retry-After").stream()
        .filter(text -> text.matches("\\d{1,6}"))
        .map(text -> Duration.ofSeconds(Long.parseLong(text)))
        .findFirst();
  }
}
