package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterStatus;

/** The status of a stored object. Frequently read kinds have a typed status. */
public sealed interface ObjectStatus permits ObjectStatus.OfCluster, ObjectStatus.Fields, PodState {
  Fields NONE = new Fields(JsonObject.EMPTY);

  /** The status of an AerospikeCluster. */
  record OfCluster(ClusterStatus status) implements ObjectStatus {
    public static final OfCluster EMPTY = new OfCluster(ClusterStatus.NONE);
  }

  /** Any other status, as a document. */
  record Fields(JsonObject document) implements ObjectStatus {}

  /** Returns the status of a newly created object. */
  static ObjectStatus initial(String kind) {
    if (kind.equals(Kinds.POD)) {
      return PodState.PENDING;
    }
    return kind.equals(Kinds.CLUSTER) ? OfCluster.EMPTY : NONE;
  }
}
