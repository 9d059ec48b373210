package io.acko.domain.failure;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * An error that the API server returned, with the fields of its {@code Status} object.
 *
 * @param code the HTTP status code
 * @param reason the reason, such as {@code Invalid}; empty if the answer gives no reason, for
 *     example because it is a proxy's error page
 * @param retryAfter the {@code Retry-After} delay
 */
public record ApiAnswer(
    int code, String reason, List<Cause> causes, String message, Optional<Duration> retryAfter) {
  public ApiAnswer {
    causes = List.copyOf(causes);
  }

  public boolean hasCause(String type) {
    return causes.stream().anyMatch(cause -> cause.type().equals(type));
  }

  /**
   * One entry of {@code details.causes}.
   *
   * @param type such as {@code FieldValueInvalid}
   * @param field a path such as {@code spec.ports[0].port}; empty if no field is concerned
   */
  public record Cause(String type, String field, String message) {
    /**
     * Returns whether the error is that a field cannot change. Up to Kubernetes 1.36, a StatefulSet
     * gets one such error for its whole spec. Later versions name each field; 1.37 quotes the new
     * value, and 1.38 quotes {@code null}.
     */
    boolean isAboutImmutableField() {
      return message.endsWith(": field is immutable")
          || message.startsWith("Forbidden: updates to statefulset spec");
    }

    public String text() {
      return field.isEmpty() ? message : field + ": " + message;
    }
  }
}
