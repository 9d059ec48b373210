package io.acko.domain.observation;

/**
 * The volume initialization state of a pod whose server waits for the operator.
 *
 * @param mark the marker of its StatefulSet's PVCs
 * @param order the command for its init containers; empty until one is set
 * @param carriedOut whether the init container that erases volumes has succeeded
 */
public record ObservedVolumeInit(String mark, String order, boolean carriedOut) {}
