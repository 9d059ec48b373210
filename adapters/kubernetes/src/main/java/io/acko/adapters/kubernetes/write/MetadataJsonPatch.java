package io.acko.adapters.kubernetes.write;

import io.acko.adapters.kubernetes.client.GuardedJsonPatch;
import io.acko.domain.json.JsonArray;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.WritePrecondition;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Converts a {@link MetadataPatch} to a conditional JSON Patch.
 *
 * <p>A patch of the finalizers replaces the whole list, and therefore tests the resource version. A
 * patch that removes an annotation tests only the UID and the annotation's value. That patch is
 * sent after the status write, so the observed resource version is already out of date.
 */
final class MetadataJsonPatch {
  private static final String FINALIZERS = "/metadata/finalizers";

  private MetadataJsonPatch() {}

  /** Returns the patch, or empty if the resource is already in the desired state. */
  static Optional<JsonArray> of(
      ClusterResource owner, MetadataPatch patch, WritePrecondition seen) {
    TreeSet<String> finalizers = new TreeSet<>(owner.finalizers());
    return switch (patch) {
      case MetadataPatch.AddFinalizer(String finalizer) ->
          finalizers.add(finalizer) ? Optional.of(finalizers(seen, finalizers)) : Optional.empty();
      case MetadataPatch.RemoveFinalizer(String finalizer) ->
          finalizers.remove(finalizer)
              ? Optional.of(finalizers(seen, finalizers))
              : Optional.empty();
      case MetadataPatch.RemoveAnnotation(String annotation, String value) ->
          Optional.of(GuardedJsonPatch.ofObject(seen).removeAnnotation(annotation, value).build());
    };
  }

  private static JsonArray finalizers(WritePrecondition seen, SortedSet<String> desired) {
    return GuardedJsonPatch.ofVersion(seen).add(FINALIZERS, JsonArray.ofTexts(desired)).build();
  }
}
