package io.acko.application.pod.start;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.domain.pod.start.StartOrder;

/**
 * Runs after a server has ended with the exit code 0. An orderly shutdown has flushed every record
 * that had arrived, so the next start does not follow an interrupted fill. The result is whether
 * the pod stays marked as unfilled.
 */
public record RecordShutdown(PodPorts ports, StartOrder.Fill fill) implements PodTask<Boolean> {
  @Override
  public Next<Boolean> step() {
    UnfilledMarkers markers = new UnfilledMarkers(ports.files());
    markers.noteOrderlyShutdown();
    if (fill == StartOrder.Fill.MARKED_FOR_CRASH) {
      markers.remove();
    }
    return new Done<>(new StartFacts(ports).isUnfilled());
  }
}
