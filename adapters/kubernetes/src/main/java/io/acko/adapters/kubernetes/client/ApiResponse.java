package io.acko.adapters.kubernetes.client;

import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ResourceVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The result of one request to the API server. */
public sealed interface ApiResponse {

  default boolean isNotFound() {
    return this instanceof Rejected rejected && rejected.code() == 404;
  }

  /** A 2xx response. The body is the object or a Status. */
  record Accepted(JsonObject body) implements ApiResponse {
    public Optional<ResourceVersion> version() {
      return body.text("metadata", "resourceVersion").map(ResourceVersion::new);
    }
  }

  /** An error response from the API server or a proxy. */
  record Rejected(int code, Optional<Duration> retryAfterHeader, JsonObject status)
      implements ApiResponse {

    public String reason() {
      return status.text("reason").orElse("");
    }

    public String message() {
      return status.text("message").orElse("HTTP " + code);
    }

    public List<JsonObject> causes() {
      return status.map("details").list("causes").maps();
    }

    public boolean hasCause(String reason) {
      return causes().stream().anyMatch(cause -> cause.text("reason").equals(Optional.of(reason)));
    }

    /** Returns whether the body is a Kubernetes Status, rather than a proxy's error page. */
    public boolean isStatus() {
      return status.text("kind").equals(Optional.of("Status"));
    }

    /** Returns the Retry-After delay from the header or the body. */
    Optional<Duration> retryAfter() {
      return retryAfterHeader.or(
          () ->
              status
                  .map("details")
                  .get("retryAfterSeconds")
                  .flatMap(seconds -> seconds.asInteger())
                  .map(Duration::ofSeconds));
    }
  }

  /** No response arrived. The request may have been applied. */
  record NoResponse(Throwable cause) implements ApiResponse {}
}
