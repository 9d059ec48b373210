package io.acko.domain.observation;

import java.time.Instant;
import java.util.Optional;

/**
 * The progress of erasing a pod's new or reused volumes. The pod's init containers wait for a
 * command from the operator, erase the volumes that need it, and only then let the server start.
 *
 * @param marker the ID that the StatefulSet puts on its pods and on the PVCs that may be erased
 * @param command the command for the pod's init containers; empty until the operator sets a command
 * @param completed whether the init container that erases volumes has succeeded
 * @param podCreated the creation time of the pod
 */
public record ObservedVolumeInit(
    String marker, String command, boolean completed, Optional<Instant> podCreated) {

  /** Returns whether the init container let the server start without a command. */
  public boolean startedUnattended() {
    return completed && command.isEmpty();
  }
}
