package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.failure.ApiAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The API server's response to a write. */
public sealed interface WriteResponse {
  /**
   * The write succeeded.
   *
   * @param changed false for a no-op
   */
  record Accepted(StoredObject object, boolean changed) implements WriteResponse {}

  /** An error response. With fault injection, the write may still have taken effect. */
  record Rejected(
      int code,
      String reason,
      List<ApiAnswer.Cause> causes,
      String message,
      Optional<Duration> retryAfter)
      implements WriteResponse {
    public static Rejected because(int code, String reason, String message) {
      return new Rejected(code, reason, List.of(), message, Optional.empty());
    }

    /** An error whose cause has a type, such as {@code DisruptionBudget}, but no field. */
    public static Rejected withCause(int code, String reason, String cause, String message) {
      return new Rejected(
          code, reason, List.of(new ApiAnswer.Cause(cause, "", "")), message, Optional.empty());
    }

    /**
     * A validation error, such as {@code invalid("spec.ports[0].port", "Invalid value: 70000")}.
     */
    public static Rejected invalid(String field, String message) {
      String type = message.startsWith("Not found") ? "FieldValueNotFound" : "FieldValueInvalid";
      ApiAnswer.Cause cause = new ApiAnswer.Cause(type, field, message);
      return new Rejected(422, "Invalid", List.of(cause), cause.text(), Optional.empty());
    }

    public ApiAnswer answer() {
      return new ApiAnswer(code, reason, causes, message, retryAfter);
    }
  }

  /** A timeout or a connection failure. */
  record NoResponse(String message) implements WriteResponse {}
}
