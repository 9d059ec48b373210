package io.acko.adapters.testkit.apiserver;

import io.acko.domain.json.JsonObject;
import java.time.Duration;
import java.util.Optional;

/**
 * A response of the API server.
 *
 * @param body an object, a list or a Status
 */
public record Response(int code, Optional<Duration> retryAfter, JsonObject body) {
  static Response ok(JsonObject body) {
    return new Response(200, Optional.empty(), body);
  }

  static Response created(JsonObject body) {
    return new Response(201, Optional.empty(), body);
  }

  public boolean isSuccessful() {
    return code < 300;
  }
}
