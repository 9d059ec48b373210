package io.acko.adapters.simulation.kubernetes;

import java.time.Duration;
import java.util.Optional;

/** What the API server answers to a write. */
public sealed interface WriteResponse {
  /**
   * The write was accepted.
   *
   * @param changed false when the object was so already
   */
  record Accepted(StoredObject object, boolean changed) implements WriteResponse {}

  /** The write was refused, or the answer says so. */
  record Rejected(int code, String reason, String message, Optional<Duration> retryAfter)
      implements WriteResponse {
    public static Rejected because(int code, String reason, String message) {
      return new Rejected(code, reason, message, Optional.empty());
    }
  }

  /** No answer came in time. */
  record NoResponse(String message) implements WriteResponse {}
}
