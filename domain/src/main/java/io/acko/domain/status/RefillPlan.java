package io.acko.domain.status;

import java.util.List;

/**
 * What the stable cluster showed when a restart with refill was recorded.
 *
 * @param namespaces the namespaces whose records all had a replica on another node
 * @param awaitsMigrations whether the other nodes had room to restore the replication factor, so
 *     that the pod keeps its records until they have done that
 */
public record RefillPlan(List<String> namespaces, boolean awaitsMigrations) {
  public RefillPlan {
    namespaces = List.copyOf(namespaces);
  }
}
