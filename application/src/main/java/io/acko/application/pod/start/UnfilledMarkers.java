package io.acko.application.pod.start;

import io.acko.application.port.pod.TextFiles;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.pod.start.DataPath;
import java.util.Optional;

/**
 * The two files that show that a pod lacks records. At the next start, a partly filled data file is
 * no longer missing, so only they show it. The pod's note ({@link PersistedKey#UNFILLED}) has the
 * path of a marker beside the data file, which outlives the pod.
 */
record UnfilledMarkers(TextFiles files) {
  private static final String NOTE = PersistedKey.UNFILLED.key();

  void mark(DataPath data) {
    String marker = DataPath.markerOf(data.path());
    files.write(NOTE, marker + "\n");
    if (data.canHaveMarker() && !files.exists(marker)) {
      files.write(marker, "");
    }
  }

  void noteStart() {
    onVolume().ifPresent(marker -> files.write(marker, "started\n"));
  }

  void noteOrderlyShutdown() {
    onVolume().ifPresent(marker -> files.write(marker, ""));
  }

  void remove() {
    onVolume().ifPresent(files::delete);
    files.delete(NOTE);
  }

  private Optional<String> onVolume() {
    return files
        .read(NOTE)
        .map(String::strip)
        .filter(path -> !path.isEmpty() && files.exists(path));
  }
}
