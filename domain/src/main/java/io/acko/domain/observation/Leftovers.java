package io.acko.domain.observation;

import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import java.util.List;
import java.util.Optional;

/**
 * Explains why the operator must wait before it creates an object: an earlier object still has the
 * same name, and Kubernetes has not finished deleting it.
 */
public final class Leftovers {

  private Leftovers() {}

  /**
   * Returns a wait message for an object that the cluster does not own. There is a message in two
   * cases: the object is terminating, or its owner is a deleted cluster of the same name.
   */
  public static Optional<String> waitFor(
      ClusterResource cluster, ObjectRef ref, JsonObject object) {
    if (object.at("metadata", "deletionTimestamp").isPresent()) {
      return Optional.of("an earlier " + ref + " is still being deleted" + finalizers(object));
    }
    return object
        .objects("metadata", "ownerReferences")
        .filter(owner -> owner.has("controller", "true"))
        .filter(owner -> owner.has("kind", ObjectKind.AEROSPIKE_CLUSTER.kind()))
        .filter(owner -> owner.has("name", cluster.key().name()))
        .filter(owner -> !owner.has("uid", cluster.uid().text()))
        .findFirst()
        .map(
            _ ->
                ref
                    + " belongs to a deleted AerospikeCluster of the same name; wait for the garbage collector to delete it");
  }

  /** Returns a suffix that names the object's finalizers; the empty string if it has none. */
  public static String finalizers(JsonObject object) {
    List<String> names = object.map("metadata").list("finalizers").texts();
    return names.isEmpty() ? "" : " (finalizers: " + String.join(", ", names) + ")";
  }
}
