package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.status.RefillPlan;
import java.util.List;

/**
 * The stored {@link RefillPlan}. In a refill, a restarted pod empties its storage and gets its
 * records from the other replicas. The plan says what the pod empties, and when.
 */
record RefillPlanStatus(
    @JsonPropertyDescription("Aerospike namespaces whose files and devices are emptied.")
        List<String> namespaces,
    @JsonPropertyDescription(
            "Whether the pod keeps its records until the other nodes have restored the replication factor.")
        boolean awaitsMigrations) {

  static RefillPlanStatus of(RefillPlan plan) {
    return new RefillPlanStatus(plan.namespaces(), plan.awaitsMigrations());
  }

  RefillPlan toDomain() {
    return new RefillPlan(namespaces, awaitsMigrations);
  }
}
