package io.acko.adapters.kubernetes.client;

import io.acko.domain.failure.ApiAnswer;
import io.acko.domain.failure.ApiRequest;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.Rejection;
import io.acko.domain.failure.RejectionRules;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ResourceVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The result of one request to the API server. */
public sealed interface ApiResponse {

  /**
   * Returns whether the object does not exist. Code 404 alone does not prove this, because a
   * webhook can deny a request with the same code.
   */
  default boolean isNotFound() {
    return this instanceof Rejected rejected
        && RejectionRules.classify(rejected.request(), rejected.answer())
            instanceof Rejection.Failed(Failure failure)
        && failure.reason() == FailureReason.NOT_FOUND;
  }

  /** A 2xx response. The body is the object or a Status. */
  record Accepted(JsonObject body) implements ApiResponse {
    public Optional<ResourceVersion> version() {
      return body.text("metadata", "resourceVersion").map(ResourceVersion::new);
    }
  }

  /** An error response from the API server or a proxy. */
  record Rejected(
      ApiRequest request, int code, Optional<Duration> retryAfterHeader, JsonObject status)
      implements ApiResponse {

    public String reason() {
      return status.text("reason").orElse("");
    }

    public String message() {
      return status.text("message").orElse("HTTP " + code);
    }

    /** Returns whether the body is a Kubernetes Status, rather than a proxy's error page. */
    public boolean isStatus() {
      return status.text("kind").equals(Optional.of("Status"));
    }

    /** Returns the error in the form that the domain classifies. */
    public ApiAnswer answer() {
      List<ApiAnswer.Cause> causes =
          status
              .objects("details", "causes")
              .map(
                  cause ->
                      new ApiAnswer.Cause(
                          cause.text("reason").orElse(""),
                          cause.text("field").orElse(""),
                          cause.text("message").orElse("")))
              .toList();
      return new ApiAnswer(code, reason(), causes, message(), retryAfter());
    }

    /** Returns the Retry-After delay from the header or the body. */
    private Optional<Duration> retryAfter() {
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
