package io.acko.adapters.webhook.server;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.Optional;

/**
 * The relevant fields of an AdmissionReview request. Unknown fields are ignored.
 *
 * @param uid the ID that the response must repeat
 * @param kind the kind of the object in the request, such as {@code Scale} for that subresource
 * @param subresource empty for the main resource
 * @param object the new object; empty for a deletion
 * @param before the stored object; empty for a creation
 */
public record ReviewRequest(
    String uid,
    String operation,
    String group,
    String kind,
    String subresource,
    String namespace,
    String name,
    Optional<JsonObject> object,
    Optional<JsonObject> before) {

  static final String API_VERSION = "admission.k8s.io/v1";
  static final String KIND = "AdmissionReview";

  /** The result of parsing a request body. */
  sealed interface Parsed {
    record Found(ReviewRequest review) implements Parsed {}

    record Malformed(String why) implements Parsed {}
  }

  static Parsed read(JsonObject document) {
    String version = document.text("apiVersion").orElse("");
    String kind = document.text("kind").orElse("");
    if (!version.equals(API_VERSION) || !kind.equals(KIND)) {
      return new Parsed.Malformed(
          "the body is not an " + KIND + " of " + API_VERSION + ", the only supported version");
    }
    JsonObject request = document.map("request");
    Optional<String> uid = request.text("uid").filter(text -> !text.isBlank());
    return uid.<Parsed>map(given -> new Parsed.Found(of(given, request)))
        .orElseGet(() -> new Parsed.Malformed("the review has no request with a uid"));
  }

  private static ReviewRequest of(String uid, JsonObject request) {
    return new ReviewRequest(
        uid,
        request.text("operation").orElse(""),
        request.text("kind", "group").orElse(""),
        request.text("kind", "kind").orElse(""),
        request.text("subResource").orElse(""),
        request.text("namespace").orElse(""),
        request.text("name").orElse(""),
        map(request.get("object")),
        map(request.get("oldObject")));
  }

  private static Optional<JsonObject> map(Optional<JsonValue> value) {
    return value.filter(JsonObject.class::isInstance).map(JsonObject.class::cast);
  }
}
