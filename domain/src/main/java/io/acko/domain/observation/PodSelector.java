package io.acko.domain.observation;

import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The pod selector of a PDB, a Service or a NetworkPolicy. The operator caches only objects that
 * have the operator's label. For the user's own objects, the operator knows only the name and the
 * selector.
 *
 * @param ref the object that has the selector
 * @param selector a Kubernetes label selector. If it has no requirement, it selects every pod
 */
public record PodSelector(ObjectRef ref, JsonObject selector) {

  /**
   * Reads an object's selector. The result is empty if the object has no selector, and therefore
   * selects no pod. A PDB with an empty selector selects all pods, but a Service with an empty
   * selector selects no pod. A NetworkPolicy counts only if it restricts incoming connections, and
   * is not one of a cluster's own.
   */
  public static Optional<PodSelector> read(ObjectKind kind, JsonObject object) {
    ObjectRef ref = new ObjectRef(kind, object.text("metadata", "name").orElse(""));
    if (kind == ObjectKind.NETWORK_POLICY) {
      List<String> types = object.map("spec").list("policyTypes").texts();
      return (types.isEmpty() || types.contains("Ingress")) && !isOfACluster(ref, object)
          ? Optional.of(new PodSelector(ref, object.map("spec").map("podSelector")))
          : Optional.empty();
    }
    JsonObject selector = object.map("spec").map("selector");
    if (kind == ObjectKind.SERVICE) {
      return selector.texts().isEmpty()
          ? Optional.empty()
          : Optional.of(new PodSelector(ref, JsonObject.of("matchLabels", selector)));
    }
    return object.at("spec", "selector").map(_ -> new PodSelector(ref, selector));
  }

  /**
   * These policies select only the pods of their cluster. If they counted, each cluster would have
   * to test those of all the others in its Kubernetes namespace.
   */
  private static boolean isOfACluster(ObjectRef ref, JsonObject policy) {
    String namespace = policy.text("metadata", "namespace").orElse("");
    return policy
        .objects("metadata", "ownerReferences")
        .filter(owner -> owner.has("kind", ObjectKind.AEROSPIKE_CLUSTER.kind()))
        .flatMap(owner -> owner.text("name").stream())
        .map(cluster -> new ObjectNames(new ClusterKey(namespace, cluster)))
        .anyMatch(names -> names.networkPolicies(ref.kind()).contains(ref));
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
