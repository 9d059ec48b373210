package io.acko.domain.failure;

import io.acko.domain.json.JsonObject;

/**
 * A request that was sent to the API server. {@link RejectionRules} needs it to decide whether the
 * request itself is at fault.
 *
 * @param kind the kind of the object, such as {@code StatefulSet}
 * @param body the fields that were sent; empty for a JSON Patch, and for a request that sends no
 *     fields
 */
public record ApiRequest(Verb verb, String kind, JsonObject body) {
  /** A request that sends no fields of an object. */
  public static ApiRequest of(Verb verb, String kind) {
    return new ApiRequest(verb, kind, JsonObject.EMPTY);
  }

  /** What the request does to the object. */
  public enum Verb {
    READ,
    /** A creation, a server-side apply or a patch, or the dry run of one of these. */
    WRITE,
    WRITE_STATUS,
    /** A deletion or a pod eviction. */
    DELETE
  }
}
