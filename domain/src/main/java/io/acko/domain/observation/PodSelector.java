package io.acko.domain.observation;

import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import java.util.Map;
import java.util.Optional;

/**
 * The pod selector of a PDB or a Service. The operator caches only objects that have the operator's
 * label. For the user's own PDBs and Services, the operator knows only the name and the selector.
 *
 * @param ref the PDB or the Service
 * @param selector a Kubernetes label selector. If it has no requirement, it selects every pod
 */
public record PodSelector(ObjectRef ref, JsonObject selector) {

  /**
   * Reads a PDB or a Service. The result is empty if the object has no selector, and therefore
   * selects no pod. A PDB with an empty selector selects all pods, but a Service with an empty
   * selector selects no pod.
   */
  public static Optional<PodSelector> read(ObjectKind kind, JsonObject object) {
    ObjectRef ref = new ObjectRef(kind, object.text("metadata", "name").orElse(""));
    JsonObject selector = object.map("spec").map("selector");
    if (kind == ObjectKind.SERVICE) {
      return selector.texts().isEmpty()
          ? Optional.empty()
          : Optional.of(new PodSelector(ref, JsonObject.of("matchLabels", selector)));
    }
    return object.at("spec", "selector").map(_ -> new PodSelector(ref, selector));
  }

  /** Returns whether the object selects a pod with these labels. */
  public boolean selects(Map<String, String> labels) {
    return selects(selector, labels);
  }

  /** Returns whether a label selector selects a pod with these labels. */
  public static boolean selects(JsonObject selector, Map<String, String> labels) {
    return labels.entrySet().containsAll(selector.map("matchLabels").texts().entrySet())
        && selector.objects("matchExpressions").allMatch(one -> isMet(one, labels));
  }

  private static boolean isMet(JsonObject requirement, Map<String, String> labels) {
    Optional<String> value = requirement.text("key").map(labels::get);
    boolean isListed = value.filter(requirement.list("values").texts()::contains).isPresent();
    return switch (requirement.text("operator").orElse("")) {
      case "In" -> isListed;
      case "NotIn" -> !isListed;
      case "Exists" -> value.isPresent();
      case "DoesNotExist" -> value.isEmpty();
      // Kubernetes ignores an object whose selector is invalid.
      default -> false;
    };
  }
}
