/**
 * Policies that keep the Kubernetes objects of a cluster in sync with its spec: StatefulSets,
 * ConfigMaps, Services, PVCs, network policies and monitoring objects. They never stop a pod.
 */
@NullMarked
package io.acko.domain.policy.resources;

import org.jspecify.annotations.NullMarked;
