package io.acko.application.pod.volumes;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.pod.InitResult;
import io.acko.domain.pod.volumes.VolumeCommand;
import io.acko.domain.pod.volumes.VolumeStep;

/** The job of the second init container for volumes. It ends when the server may start. */
public final class AwaitStart implements PodTask<InitResult> {
  static final String UNATTENDED_FILE = PersistedKey.STARTED_WITHOUT_OPERATOR.key();

  private final PodPorts ports;
  private final VolumesLog log;

  public AwaitStart(PodPorts ports) {
    this.ports = ports;
    log = new VolumesLog(ports.log());
    log.waiting();
  }

  @Override
  public Next<InitResult> step() {
    VolumeStep step = VolumeStep.toStart(command(ports), ports.files().exists(UNATTENDED_FILE));
    if (step == VolumeStep.WAIT) {
      return new Wait<>(VolumeStep.PAUSE);
    }
    log.starting(step);
    return new Done<>(InitResult.SUCCEEDED);
  }

  static VolumeCommand command(PodPorts ports) {
    return VolumeCommand.parse(ports.files().read(VolumeCommand.FILE).orElse(""));
  }
}
