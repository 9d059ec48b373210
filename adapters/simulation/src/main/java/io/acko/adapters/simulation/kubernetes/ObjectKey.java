package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectRef;

/** The kind, namespace and name of an object. */
public record ObjectKey(String kind, String namespace, String name)
    implements Comparable<ObjectKey> {
  public static ObjectKey of(String namespace, ObjectRef ref) {
    return new ObjectKey(ref.kind().kind(), namespace, ref.name());
  }

  public static ObjectKey of(ClusterKey cluster) {
    return new ObjectKey(Kinds.CLUSTER, cluster.namespace(), cluster.name());
  }

  /** Returns a key in the same namespace. */
  public ObjectKey sibling(String otherKind, String otherName) {
    return new ObjectKey(otherKind, namespace, otherName);
  }

  /** Returns a minimal object with this key and the given spec. */
  public JsonObject with(JsonObject spec) {
    JsonObject named = JsonObject.build().put("name", name).build();
    JsonObject metadata =
        namespace.isEmpty() ? named : named.with("namespace", JsonValue.of(namespace));
    return JsonObject.build().put("metadata", metadata).put("spec", spec).build();
  }

  @Override
  public int compareTo(ObjectKey other) {
    int byKind = kind.compareTo(other.kind);
    int byNamespace = byKind == 0 ? namespace.compareTo(other.namespace) : byKind;
    return byNamespace == 0 ? name.compareTo(other.name) : byNamespace;
  }

  @Override
  public String toString() {
    return kind + "/" + name;
  }
}
