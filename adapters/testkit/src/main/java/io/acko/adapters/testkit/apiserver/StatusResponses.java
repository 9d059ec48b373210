package io.acko.adapters.testkit.apiserver;

import io.acko.adapters.simulation.kubernetes.WriteResponse.Rejected;
import io.acko.domain.failure.ApiAnswer;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import java.time.Duration;
import java.util.Optional;

/** Builds Kubernetes Status responses. */
final class StatusResponses {
  private StatusResponses() {}

  static Response rejected(Rejected rejected) {
    return rejected(Optional.empty(), rejected);
  }

  static Response rejected(RequestTarget target, Rejected rejected) {
    return rejected(Optional.of(target), rejected);
  }

  static Response notFound(String what) {
    return rejected(Rejected.because(404, "NotFound", what + " not found"));
  }

  private static Response rejected(Optional<RequestTarget> target, Rejected rejected) {
    JsonObjectBuilder details = JsonObject.build();
    target.ifPresent(
        one ->
            details
                .put("name", one.name())
                .put("group", one.resource().group())
                .put("kind", one.resource().plural()));
    if (!rejected.causes().isEmpty()) {
      details.put(
          "causes", JsonArray.of(rejected.causes().stream().map(StatusResponses::cause).toList()));
    }
    rejected.retryAfter().ifPresent(wait -> details.put("retryAfterSeconds", seconds(wait)));
    JsonObject status =
        JsonObject.build()
            .put("apiVersion", "v1")
            .put("kind", "Status")
            .put("status", "Failure")
            .put("message", rejected.message())
            .put("reason", rejected.reason())
            .put("code", rejected.code())
            .put("details", details.build())
            .build();
    return new Response(rejected.code(), rejected.retryAfter(), status);
  }

  static Response success(RequestTarget target, String uid) {
    JsonObject details =
        JsonObject.build()
            .put("name", target.name())
            .put("group", target.resource().group())
            .put("kind", target.resource().plural())
            .put("uid", uid)
            .build();
    return Response.ok(
        JsonObject.build()
            .put("apiVersion", "v1")
            .put("kind", "Status")
            .put("status", "Success")
            .put("details", details)
            .build());
  }

  private static JsonObject cause(ApiAnswer.Cause cause) {
    return JsonObject.build()
        .put("reason", cause.type())
        .put("message", cause.message())
        .put("field", cause.field())
        .build();
  }

  private static long seconds(Duration wait) {
    return Math.max(1, wait.toSeconds());
  }
}
