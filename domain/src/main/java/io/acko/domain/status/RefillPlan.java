package io.acko.domain.status;

import java.util.List;

/**
 * How a pod will be refilled, which means that it restarts with empty storage and gets its records
 * from the other replicas. The plan is made before the restart, while the cluster is stable.
 *
 * @param namespaces the Aerospike namespaces to empty. All their records had a replica on another
 *     node
 * @param awaitsMigrations whether the pod keeps its records until the other nodes have restored the
 *     replication factor without this pod. The value is true if the other nodes had room for the
 *     additional replicas
 */
public record RefillPlan(List<String> namespaces, boolean awaitsMigrations) {
  public RefillPlan {
    namespaces = List.copyOf(namespaces);
  }
}
