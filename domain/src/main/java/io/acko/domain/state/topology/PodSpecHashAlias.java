package io.acko.domain.state.topology;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import java.util.Optional;

/**
 * Keeps pods from restarting when this operator takes over a cluster from the Go operator (ACKO).
 *
 * <p>The two operators compute different pod spec hashes for the same spec, so every pod would look
 * outdated after a takeover. This operator therefore stores both hashes on the StatefulSet, and
 * treats them as equal. It stores no alias if a hashed field has changed since ACKO last applied
 * the spec.
 *
 * @param foreign ACKO's hash, which the existing pods have
 * @param own the equivalent hash of this operator
 */
public record PodSpecHashAlias(String foreign, String own) {
  /** The StatefulSet annotation that stores the alias. */
  public static final String ANNOTATION = PersistedKey.ADOPTED_PODSPEC_HASH.key();

  private static final String EQUALS = "=";

  /** Reads the alias of a StatefulSet. */
  static Optional<PodSpecHashAlias> on(JsonObject set) {
    return set.text("metadata", "annotations", ANNOTATION)
        .map(text -> text.split(EQUALS, -1))
        .filter(parts -> parts.length == 2)
        .map(parts -> new PodSpecHashAlias(parts[0], parts[1]));
  }

  /** Returns the desired annotations of a rack's StatefulSet, given the existing StatefulSet. */
  public static JsonObject annotations(
      ClusterResource resource, Rack rack, Optional<ObservedObject> set) {
    return set.flatMap(there -> of(resource, rack, there))
        .map(adoption -> JsonObject.build().put(ANNOTATION, adoption.text()).build())
        .orElse(JsonObject.EMPTY);
  }

  /** Returns the alias that a StatefulSet has, or that it gets when it is taken over. */
  static Optional<PodSpecHashAlias> of(ClusterResource resource, Rack rack, ObservedObject set) {
    return on(set.body()).or(() -> takenOver(resource, rack, set));
  }

  private static Optional<PodSpecHashAlias> takenOver(
      ClusterResource resource, Rack rack, ObservedObject set) {
    if (set.body().at("metadata", "annotations", Manifest.DIGEST).isPresent()) {
      return Optional.empty(); // This operator already manages it.
    }
    String own = PodSpecHash.digest(resource.spec(), rack);
    boolean isSpecUnchanged =
        resource
            .appliedSpec()
            .map(applied -> PodSpecHash.digest(applied, applied.rackOr(rack)))
            .filter(last -> !last.equals(own))
            .isEmpty();
    return !isSpecUnchanged
        ? Optional.empty()
        : DesiredRevision.annotation(set.body(), ObjectNames.POD_SPEC_HASH)
            .map(foreign -> new PodSpecHashAlias(foreign, own));
  }

  private String text() {
    return foreign + EQUALS + own;
  }

  /** Returns whether the alias maps the pod's hash to the desired hash. */
  boolean makesEqual(String pods, String desired) {
    return own.equals(desired) && foreign.equals(pods);
  }
}
