package io.acko.application.pod.volumes;

import io.acko.application.pod.PodPorts;
import io.acko.application.port.pod.Volumes;
import io.acko.domain.pod.volumes.PodVolumes;
import io.acko.domain.pod.volumes.VolumeEntry;
import io.acko.domain.pod.volumes.VolumeErasure;
import io.acko.domain.pod.volumes.VolumeUse;

/** Reads and writes the signs that a server was allowed to start on a pod's volumes. */
record MountedVolumes(PodPorts ports, Volumes volumes, PodVolumes pod) {
  VolumeErasure.Mount mount(String name) {
    String path = PodVolumes.path(name);
    if (volumes.isDirectory(path)) {
      return VolumeErasure.Mount.DIRECTORY;
    }
    return switch (ports.storage().kind(path)) {
      case DEVICE, FILE, OTHER -> VolumeErasure.Mount.DEVICE;
      case ABSENT, UNKNOWN -> VolumeErasure.Mount.MISSING;
    };
  }

  VolumeUse use(String name) {
    String path = PodVolumes.path(name);
    if (!volumes.isDirectory(path)) {
      return VolumeUse.ofDevice(ports.storage().read(path, 0, VolumeUse.DEVICE_BYTES));
    }
    String marker = PodVolumes.markerPath(name);
    // A failed read does not show that the marker is missing.
    boolean isMissing =
        volumes
            .list(path)
            .filter(entries -> entries.stream().map(VolumeEntry::path).noneMatch(marker::equals))
            .isPresent();
    return VolumeUse.ofDirectory(pod, ports.files().read(marker), isMissing);
  }

  /** Without a marker the next pod only waits for the operator, so a full volume is no error. */
  void markDirectories() {
    for (String name : pod.names()) {
      if (volumes.isDirectory(PodVolumes.path(name)) && use(name) != VolumeUse.USED) {
        ports.files().write(PodVolumes.markerPath(name), pod.markerText());
        ports.files().sync(PodVolumes.markerPath(name));
      }
    }
  }
}
