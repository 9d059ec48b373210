package io.acko.domain.spec;

import io.acko.domain.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * {@code spec.lifecycle}.
 *
 * @param isProtected whether the cluster and its data are kept when the resource is deleted
 * @param hasCanary whether a rolling restart waits for the user's approval after the first pod
 * @param isHibernated whether all pods are stopped while the PVCs are kept
 * @param hasPreflight whether a change is tested in a preflight pod before any pod is restarted
 * @param refillsOnRestart whether {@code onPlannedRestart} is {@code Refill}: a pod that the
 *     operator restarts returns empty and is filled from the other replicas
 * @param keepsOnRestart whether {@code onPlannedRestart} is explicitly {@code Keep}: the user
 *     accepts that deleted and truncated records return
 * @param allowDowngradeTo the minor server version to which stored data may be downgraded
 * @param replaceLostPodsAfter how long a Kubernetes node must be lost before its pod is replaced
 * @param cacheNamespaces the namespaces in which the user accepts data loss permanently
 */
public record LifecycleSettings(
    boolean isProtected,
    boolean hasCanary,
    boolean isHibernated,
    boolean hasPreflight,
    boolean refillsOnRestart,
    boolean keepsOnRestart,
    Optional<String> allowDowngradeTo,
    Optional<Duration> replaceLostPodsAfter,
    List<String> cacheNamespaces,
    MigrationSettings migrations) {

  /**
   * Parses the {@code lifecycle} section of a spec. The result is the same before and after the
   * template merge, because a template cannot set this section.
   */
  public static LifecycleSettings in(JsonObject spec) {
    JsonObject lifecycle = spec.map("lifecycle");
    return new LifecycleSettings(
        lifecycle.isTrue("deletionProtection"),
        lifecycle.isTrue("canary"),
        lifecycle.isTrue("hibernated"),
        !lifecycle.has("preflight", "false"),
        lifecycle.has("onPlannedRestart", "Refill"),
        lifecycle.has("onPlannedRestart", "Keep"),
        lifecycle.nonEmptyText("allowDowngradeTo"),
        lifecycle.text("replaceLostPodsAfter").flatMap(CircuitBreakerOverrides::duration),
        lifecycle.list("cacheNamespaces").texts(),
        MigrationSettings.in(lifecycle));
  }
}
