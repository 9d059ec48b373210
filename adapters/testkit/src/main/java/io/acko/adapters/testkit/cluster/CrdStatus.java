package io.acko.adapters.testkit.cluster;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionSpec;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Client helpers for CRDs. */
public final class CrdStatus {
  private static final Duration SERVED_WITHIN = Duration.ofMinutes(1);

  private CrdStatus() {}

  /**
   * Returns whether the CRD is established and in API discovery, which follows a moment later.
   * Until then, a client that looks up the kind cannot create a resource.
   */
  public static boolean isServed(KubernetesClient client, CustomResourceDefinition crd) {
    if (!isEstablished(client.resource(crd).get())) {
      return false;
    }
    CustomResourceDefinitionSpec spec = crd.getSpec();
    String version = spec.getGroup() + "/" + spec.getVersions().getFirst().getName();
    return Stream.ofNullable(client.getApiResources(version))
        .flatMap(list -> list.getResources().stream())
        .anyMatch(one -> one.getName().equals(spec.getNames().getPlural()));
  }

  /**
   * Waits until the CRD {@linkplain #isServed is served}.
   *
   * @throws org.awaitility.core.ConditionTimeoutException after a minute
   */
  public static void awaitServed(KubernetesClient client, CustomResourceDefinition crd) {
    await(crd.getMetadata().getName() + " in API discovery")
        .atMost(SERVED_WITHIN)
        .pollDelay(Duration.ZERO)
        .until(() -> isServed(client, crd));
  }

  /** A new CRD has no status yet. */
  private static boolean isEstablished(@Nullable CustomResourceDefinition found) {
    return Optional.ofNullable(found)
        .map(CustomResourceDefinition::getStatus)
        .map(CustomResourceDefinitionStatus::getConditions)
        .orElse(List.of())
        .stream()
        .anyMatch(one -> one.getType().equals("Established") && one.getStatus().equals("True"));
  }
}
