package io.acko.domain.cluster;

import io.acko.domain.document.MapValue;

/**
 * {@code spec.lifecycle}.
 *
 * @param isProtected whether the cluster and its data are kept when the resource is deleted
 * @param hasCanary whether a rolling restart waits for the user's approval after the first pod
 * @param isHibernated whether all pods are stopped while the PVCs are kept
 */
public record Lifecycle(boolean isProtected, boolean hasCanary, boolean isHibernated) {

  /** Parses the section of a spec, merged or not: a template cannot set it. */
  public static Lifecycle in(MapValue spec) {
    MapValue lifecycle = spec.map("lifecycle");
    return new Lifecycle(
        lifecycle.isTrue("deletionProtection"),
        lifecycle.isTrue("canary"),
        lifecycle.isTrue("hibernated"));
  }
}
