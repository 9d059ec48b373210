package io.acko.domain.observation;

/**
 * The volume initialization state of a pod whose server waits for the operator.
 *
 * @param marker the marker of its StatefulSet's PVCs
 * @param command the command for its init containers; empty until one is set
 * @param completed whether the init container that erases volumes has succeeded
 */
public record ObservedVolumeInit(String marker, String command, boolean completed) {}
