package io.acko.application.pod.volumes;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.port.pod.Volumes;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.InitResult;
import io.acko.domain.pod.volumes.PodVolumes;
import io.acko.domain.pod.volumes.VolumeCommand;
import io.acko.domain.pod.volumes.VolumeStep;
import java.time.Duration;

/**
 * The job of the first init container for volumes. It erases the volumes that the operator lists.
 * It does so at most once per pod, because the kubelet may run it again with a stale command.
 */
public final class PrepareVolumes implements PodTask<InitResult> {
  private static final String DONE_FILE = PersistedKey.VOLUMES_PREPARED.key();

  private final PodPorts ports;
  private final MountedVolumes mounted;
  private final VolumesLog log;
  private final Duration began;

  public PrepareVolumes(PodPorts ports, Volumes volumes, PodVolumes pod) {
    this.ports = ports;
    mounted = new MountedVolumes(ports, volumes, pod);
    log = new VolumesLog(ports.log());
    began = ports.clock().elapsed();
    log.waiting();
  }

  @Override
  public Next<InitResult> step() {
    boolean isUnattended = ports.files().exists(AwaitStart.UNATTENDED_FILE);
    VolumeCommand command = AwaitStart.command(ports);
    VolumeStep step =
        VolumeStep.toPrepare(command, isUnattended, ports.clock().elapsed().minus(began));
    return switch (step) {
      case WAIT -> new Wait<>(VolumeStep.PAUSE);
      case TRY_WITHOUT_OPERATOR -> tryWithoutOperator();
      case START_WITHOUT_OPERATOR -> start(step);
      case START -> {
        mounted.markDirectories();
        yield start(step);
      }
      case ERASE -> end(ports.files().exists(DONE_FILE) || erase((VolumeCommand.Prepare) command));
    };
  }

  private Next<InitResult> tryWithoutOperator() {
    String initialized = ports.configMapEntry(StartupFiles.INITIALIZED_PODS).orElse("");
    if (!mounted.pod().mayStartUnattended(initialized, mounted::use)) {
      return new Wait<>(VolumeStep.PAUSE);
    }
    return note(AwaitStart.UNATTENDED_FILE) ? start(VolumeStep.START_WITHOUT_OPERATOR) : end(false);
  }

  private boolean erase(VolumeCommand.Prepare command) {
    if (!new EraseVolumes(mounted, log).run(command)) {
      return false;
    }
    mounted.markDirectories();
    return note(DONE_FILE);
  }

  private boolean note(String file) {
    return (ports.files().write(file, "") && ports.files().sync(file))
        || log.fail("cannot write " + file);
  }

  private Next<InitResult> start(VolumeStep step) {
    log.starting(step);
    return end(true);
  }

  private static Next<InitResult> end(boolean hasSucceeded) {
    return new Done<>(hasSucceeded ? InitResult.SUCCEEDED : InitResult.FAILED);
  }
}
