package io.acko.application.pod.migration;

import io.acko.application.pod.PodPorts;
import io.acko.application.port.pod.TextFiles;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.migration.HoldDeadline;

/** The files from which a pod learns how long it may hold migrations. */
public final class HoldDeadlineFiles {
  private HoldDeadlineFiles() {}

  /** Reads the present deadline. It can change during a hold. */
  public static HoldDeadline read(PodPorts ports) {
    TextFiles files = ports.files();
    String entry = PodPaths.inConfigMap(StartupFiles.MIGRATION_HOLD);
    boolean isEntryLeftOut = files.exists(PodPaths.RACK_CONF) && !files.exists(entry);
    return HoldDeadline.of(
        files.read(HoldDeadline.ANNOTATION_FILE), files.read(entry), isEntryLeftOut);
  }
}
