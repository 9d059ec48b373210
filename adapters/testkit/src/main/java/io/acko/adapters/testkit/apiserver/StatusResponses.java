package io.acko.adapters.testkit.apiserver;

import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.FieldOwners;
import io.acko.adapters.simulation.kubernetes.WriteResponse.Rejected;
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
    target
        .filter(one -> !rejected.reason().equals("InvalidPatch"))
        .ifPresent(
            one ->
                details
                    .put("name", one.name())
                    .put("group", one.resource().group())
                    .put("kind", one.resource().plural()));
    cause(rejected).ifPresent(cause -> details.put("causes", JsonArray.of(cause)));
    rejected.retryAfter().ifPresent(wait -> details.put("retryAfterSeconds", seconds(wait)));
    JsonObject status =
        JsonObject.build()
            .put("apiVersion", "v1")
            .put("kind", "Status")
            .put("status", "Failure")
            .put("message", rejected.message())
            .put("reason", reason(rejected))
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

  private static Optional<JsonObject> cause(Rejected rejected) {
    return switch (rejected.reason()) {
      case FieldOwners.CONFLICT, EvictionApi.PROTECTED ->
          Optional.of(
              JsonObject.build()
                  .put("reason", rejected.reason())
                  .put("message", rejected.message())
                  .build());
      case "Invalid" ->
          Optional.of(
              JsonObject.build()
                  .put("reason", "FieldValueInvalid")
                  .put("message", rejected.message())
                  .put("field", rejected.message().replaceAll(":.*", ""))
                  .build());
      default -> Optional.empty();
    };
  }

  private static String reason(Rejected rejected) {
    return switch (rejected.reason()) {
      case FieldOwners.CONFLICT -> "Conflict";
      case EvictionApi.PROTECTED -> "TooManyRequests";
      case "InvalidPatch" -> "Invalid";
      default -> rejected.reason();
    };
  }

  private static long seconds(Duration wait) {
    return Math.max(1, wait.toSeconds());
  }
}
