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

  static Response refused(Rejected refused) {
    return refused(Optional.empty(), refused);
  }

  static Response refused(RequestTarget target, Rejected refused) {
    return refused(Optional.of(target), refused);
  }

  static Response notFound(String what) {
    return refused(Rejected.because(404, "NotFound", what + " not found"));
  }

  private static Response refused(Optional<RequestTarget> target, Rejected refused) {
    JsonObjectBuilder details = JsonObject.build();
    target
        .filter(one -> !refused.reason().equals("Untold"))
        .ifPresent(
            one ->
                details
                    .put("name", one.name())
                    .put("group", one.resource().group())
                    .put("kind", one.resource().plural()));
    cause(refused).ifPresent(cause -> details.put("causes", JsonArray.of(cause)));
    refused.retryAfter().ifPresent(wait -> details.put("retryAfterSeconds", seconds(wait)));
    JsonObject status =
        JsonObject.build()
            .put("apiVersion", "v1")
            .put("kind", "Status")
            .put("status", "Failure")
            .put("message", refused.message())
            .put("reason", reason(refused))
            .put("code", refused.code())
            .put("details", details.build())
            .build();
    return new Response(refused.code(), refused.retryAfter(), status);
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

  private static Optional<JsonObject> cause(Rejected refused) {
    return switch (refused.reason()) {
      case FieldOwners.CONFLICT, EvictionApi.PROTECTED ->
          Optional.of(
              JsonObject.build()
                  .put("reason", refused.reason())
                  .put("message", refused.message())
                  .build());
      case "Invalid" ->
          Optional.of(
              JsonObject.build()
                  .put("reason", "FieldValueInvalid")
                  .put("message", refused.message())
                  .put("field", refused.message().replaceAll(":.*", ""))
                  .build());
      default -> Optional.empty();
    };
  }

  private static String reason(Rejected refused) {
    return switch (refused.reason()) {
      case FieldOwners.CONFLICT -> "Conflict";
      case EvictionApi.PROTECTED -> "TooManyRequests";
      case "Untold" -> "Invalid";
      default -> refused.reason();
    };
  }

  private static long seconds(Duration wait) {
    return Math.max(1, wait.toSeconds());
  }
}
