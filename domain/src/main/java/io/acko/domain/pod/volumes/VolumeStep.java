package io.acko.domain.pod.volumes;

import io.acko.domain.observation.StartupFiles;
import java.time.Duration;

/**
 * What an init container for volumes does after a reading of the operator's command. A pod has two
 * of them. The first erases the volumes, and its end tells the operator so. The second then waits
 * until the operator has recorded that, and lets the server start.
 */
public enum VolumeStep {
  /** Reads the command again after {@link #PAUSE}. */
  WAIT,
  /** Notes a start without the operator if {@link PodVolumes#mayStartUnattended}, or else waits. */
  TRY_WITHOUT_OPERATOR,
  /** Ends, because the pod has noted a start without the operator. */
  START_WITHOUT_OPERATOR,
  /** Ends, because the operator lets the server start. */
  START,
  /** Erases the volumes of the command, unless this pod has done so before, and ends. */
  ERASE;

  public static final Duration PAUSE = Duration.ofSeconds(1);

  /**
   * Returns the step of the first container.
   *
   * @param isUnattended whether the pod has started without the operator. The server may have data
   *     by now, so a command that arrives later is ignored.
   * @param waited the time since the start of the container
   */
  public static VolumeStep toPrepare(VolumeCommand command, boolean isUnattended, Duration waited) {
    if (isUnattended) {
      return START_WITHOUT_OPERATOR;
    }
    return switch (command) {
      case VolumeCommand.Absent _ ->
          waited.compareTo(StartupFiles.OPERATOR_TIMEOUT) < 0 ? WAIT : TRY_WITHOUT_OPERATOR;
      case VolumeCommand.Start _ -> START;
      case VolumeCommand.Prepare _ -> ERASE;
      case VolumeCommand.Unknown _ -> WAIT;
    };
  }

  /** Returns the step of the second container, which never erases. */
  public static VolumeStep toStart(VolumeCommand command, boolean isUnattended) {
    if (isUnattended) {
      return START_WITHOUT_OPERATOR;
    }
    return command instanceof VolumeCommand.Start ? START : WAIT;
  }
}
