package io.acko.adapters.kubernetes.client;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.domain.document.Json;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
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
 * <p>Watches and their lists do not come by here, so the {@link RequestLimit} holds up no cache.
 */
public final class ApiServer {
  private static final Duration GRACE = Duration.ofMillis(500);

  private final KubernetesClient client;
  private final String address;
  private final Duration timeout;
  private final RequestLimit limit;

  public ApiServer(KubernetesClient client, Duration timeout) {
    this(client, timeout, RequestLimit.none());
  }

  public ApiServer(KubernetesClient client, Duration timeout, RequestLimit limit) {
    this.limit = limit;
    this.client = client;
    this.timeout = timeout;
    String master = client.getMasterUrl().toString();
    this.address = master.endsWith("/") ? master.substring(0, master.length() - 1) : master;
  }

  /** What a request carries and how the API server is to read it. */
  public enum Form {
    JSON("application/json"),
    APPLY("application/apply-patch+yaml"),
    JSON_PATCH("application/json-patch+json"),
    MERGE_PATCH("application/merge-patch+json"),
    /** Joins lists by the key that their type declares, as conditions by their type. */
    STRATEGIC_PATCH("application/strategic-merge-patch+json");

    private final String mediaType;

    Form(String mediaType) {
      this.mediaType = mediaType;
    }
  }

  /** The same, but it sends nothing unless this process leads at that moment. */
  public ApiServer forLeader() {
    return new ApiServer(client, timeout, limit.forLeader());
  }

  public ApiAnswer get(ApiPath path) {
    return inTurn(request(path));
  }

  public ApiAnswer patch(ApiPath path, Form form, Value body) {
    return send("PATCH", path, form, body);
  }

  public ApiAnswer create(ApiPath path, Value body) {
    return send("POST", path, Form.JSON, body);
  }

  public ApiAnswer replace(ApiPath path, Value body) {
    return send("PUT", path, Form.JSON, body);
  }

  public ApiAnswer delete(ApiPath path, Value options) {
    return send("DELETE", path, Form.JSON, options);
  }

  private ApiAnswer send(String method, ApiPath path, Form form, Value body) {
    return inTurn(request(path).method(method, form.mediaType, Json.print(body)));
  }

  private HttpRequest.Builder request(ApiPath path) {
    return client
        .getHttpClient()
        .newHttpRequestBuilder()
        .uri(address + path.text())
        .setHeader("Accept", "application/json");
  }

  private ApiAnswer inTurn(HttpRequest.Builder request) {
    return limit.inTurn(
        timeout,
        left -> answer(request.timeout(left.toMillis(), TimeUnit.MILLISECONDS).build(), left));
  }

  private ApiAnswer answer(HttpRequest request, Duration left) {
    CompletableFuture<HttpResponse<String>> sent =
        client.getHttpClient().sendAsync(request, String.class);
    try {
      return answer(sent.get(left.plus(GRACE).toMillis(), TimeUnit.MILLISECONDS));
    } catch (ExecutionException failed) {
      return new ApiAnswer.Unanswered(Optional.ofNullable(failed.getCause()).orElse(failed));
    } catch (TimeoutException late) {
      sent.cancel(true);
      return new ApiAnswer.Unanswered(late);
    } catch (InterruptedException stopped) {
      sent.cancel(true);
      Thread.currentThread().interrupt();
      return new ApiAnswer.Unanswered(stopped);
    }
  }

  private ApiAnswer answer(HttpResponse<String> response) {
    MapValue body = JsonConverter.parseObject(response.body());
    return response.isSuccessful()
        ? new ApiAnswer.Accepted(body)
        : new ApiAnswer.Rejected(response.code(), retryAfter(response), body);
  }

  private static Optional<Duration> retryAfter(HttpResponse<String> response) {
    return response.headers("Retry-After").stream()
        .filter(text -> text.matches("\\d{1,6}"))
        .map(text -> Duration.ofSeconds(Long.parseLong(text)))
        .findFirst();
  }
}
