package io.acko.adapters.simulation.aerospike;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.witness.KeepWitness;
import io.acko.domain.pod.StorageKind;
import io.acko.domain.pod.witness.UnwatchedMark;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Models how the supervisor of one server copies its agent's state to each {@link UnwatchedMark}.
 */
final class WatchReports {
  private final PodPorts supervisor;
  private final List<UnwatchedMark> places;
  private boolean isWatching = true;

  WatchReports(PodPorts supervisor, List<UnwatchedMark> places) {
    this.supervisor = supervisor;
    this.places = places;
  }

  /**
   * Returns a task that reports the keeper's state after each step, and its end if it is killed.
   */
  PodTask<Boolean> of(KeepWitness keeper) {
    return () -> {
      boolean hasSurvived = false;
      try {
        PodTask.Next<Boolean> next = keeper.step();
        hasSurvived = true;
        return next;
      } finally {
        report(hasSurvived && keeper.isWatching());
      }
    };
  }

  void report(boolean watches) {
    if (watches != isWatching) {
      isWatching = watches;
      places.forEach(place -> write(place, UnwatchedMark.report(watches)));
    }
  }

  private void write(UnwatchedMark place, String text) {
    if (supervisor.storage().kind(place.path()) == StorageKind.DEVICE) {
      byte[] block =
          Arrays.copyOf(text.getBytes(StandardCharsets.UTF_8), UnwatchedMark.BLOCK_BYTES);
      supervisor.storage().write(place.path(), place.offset(), block);
    } else {
      supervisor.files().write(place.path(), text + "\0");
    }
  }
}
