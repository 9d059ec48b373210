package io.acko.domain.manifest;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.StartFailures;
import io.acko.domain.observation.StartupFiles;
import java.util.Map;

/** The script of the init containers that erase volumes and delay the server's start. */
final class VolumeInitScript {

  /**
   * The operator sends its command in a pod annotation, which the containers see as a file. The
   * script polls that file, and erases nothing until that file contains a known command. If no
   * command arrives, a pod that the ConfigMap lists as initialized may still start on volumes that
   * were used before (ADR 0069).
   *
   * <p>A pod erases its volumes at most once. Completion is recorded in an emptyDir, because the
   * kubelet may rerun the init containers with a stale command.
   */
  static final String TEXT =
      ShellScript.load(VolumeInitScript.class, PersistedKey.VOLUMES_SCRIPT.key())
          .render(
              Map.of(
                  "INITIALIZED_PODS_KEY",
                  StartupFiles.INITIALIZED_PODS,
                  "LOCK_FUNCTION",
                  ShellScript.LOCK_FUNCTION,
                  "FILE_IN_USE",
                  StartFailures.FILE_IN_USE,
                  "TIMEOUT_SECONDS",
                  StartupFiles.OPERATOR_TIMEOUT.toSeconds()));

  private VolumeInitScript() {}
}
