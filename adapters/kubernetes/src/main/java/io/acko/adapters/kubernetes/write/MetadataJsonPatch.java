package io.acko.adapters.kubernetes.write;

import io.acko.adapters.kubernetes.client.GuardedJsonPatch;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.WritePrecondition;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * An amendment as a JSON patch that tests before it changes.
 *
 * <p>Finalizers are a list and replaced as a whole, so they test the version; an annotation tests
 * only its own value, because it is removed after the status was written.
 */
final class MetadataJsonPatch {
  private static final String FINALIZERS = "/metadata/finalizers";

  private MetadataJsonPatch() {}

  /** The patch; absent when the view shows that nothing is left to change. */
  static Optional<JsonArray> of(
      ClusterResource owner, MetadataPatch amendment, WritePrecondition seen) {
    TreeSet<String> finalizers = new TreeSet<>(owner.finalizers());
    return switch (amendment) {
      case MetadataPatch.AddFinalizer(String finalizer) ->
          finalizers.add(finalizer) ? Optional.of(finalizers(seen, finalizers)) : Optional.empty();
      case MetadataPatch.RemoveFinalizer(String finalizer) ->
          finalizers.remove(finalizer)
              ? Optional.of(finalizers(seen, finalizers))
              : Optional.empty();
      case MetadataPatch.RemoveAnnotation(String annotation, String value) -> {
        String path = "/metadata/annotations/" + GuardedJsonPatch.escaped(annotation);
        yield Optional.of(
            GuardedJsonPatch.ofObject(seen).test(path, JsonValue.of(value)).remove(path).build());
      }
    };
  }

  private static JsonArray finalizers(WritePrecondition seen, SortedSet<String> wanted) {
    return GuardedJsonPatch.ofVersion(seen).add(FINALIZERS, JsonArray.ofTexts(wanted)).build();
  }
}
