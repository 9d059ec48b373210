package io.acko.adapters.testkit.cluster;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionStatus;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Client helpers for CRDs. */
public final class CrdStatus {
  private CrdStatus() {}

  /** Returns whether the CRD is established. A new CRD has no status yet. */
  public static boolean isServed(@Nullable CustomResourceDefinition found) {
    return Optional.ofNullable(found)
        .map(CustomResourceDefinition::getStatus)
        .map(CustomResourceDefinitionStatus::getConditions)
        .orElse(List.of())
        .stream()
        .anyMatch(one -> one.getType().equals("Established") && one.getStatus().equals("True"));
  }
}
