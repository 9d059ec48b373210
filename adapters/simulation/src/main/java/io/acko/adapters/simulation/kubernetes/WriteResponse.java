package io.acko.adapters.simulation.kubernetes;

import java.time.Duration;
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
  record Rejected(int code, String reason, String message, Optional<Duration> retryAfter)
      implements WriteResponse {
    public static Rejected because(int code, String reason, String message) {
      return new Rejected(code, reason, message, Optional.empty());
    }
  }

  /** A timeout or a connection failure. */
  record NoResponse(String message) implements WriteResponse {}
}
