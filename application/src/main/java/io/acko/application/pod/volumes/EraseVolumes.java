package io.acko.application.pod.volumes;

import io.acko.application.port.pod.DataStorage;
import io.acko.domain.pod.volumes.PodVolumes;
import io.acko.domain.pod.volumes.VolumeCommand;
import io.acko.domain.pod.volumes.VolumeErasure;
import io.acko.domain.spec.VolumeInitMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Carries out a command to erase volumes. A volume that fails does not stop the others. */
record EraseVolumes(MountedVolumes mounted, VolumesLog log) {
  /** Returns whether every volume was erased, or was kept as the command allows. */
  boolean run(VolumeCommand.Prepare command) {
    DeleteFiles directories = new DeleteFiles(mounted.ports(), mounted.volumes(), log);
    if (directories.hasRefusedBefore()) {
      return false;
    }
    List<BooleanSupplier> jobs = new ArrayList<>();
    List<BooleanSupplier> deletions = new ArrayList<>();
    for (VolumeErasure volume : command.volumes()) {
      boolean deletesFiles = volume.method().equals(VolumeInitMethod.DELETE_FILES.text());
      (deletesFiles ? deletions : jobs).add(() -> erase(volume, directories));
    }
    // A process releases all its locks together, so only one thread may take any.
    jobs.add(() -> mounted.volumes().runAll(deletions, 1));
    return mounted.volumes().runAll(jobs, command.threads())
        || log.fail("failed to erase a volume");
  }

  private boolean erase(VolumeErasure volume, DeleteFiles directories) {
    String name = volume.name();
    return switch (volume.decide(mounted::mount, mounted::use)) {
      case VolumeErasure.Fail(String reason) -> log.fail(reason);
      case VolumeErasure.Keep _ -> {
        log.say(name + ": kept, because a server may have started on it without the operator");
        yield true;
      }
      case VolumeErasure.Erase(VolumeInitMethod method) -> {
        log.say(name + ": " + method.text());
        yield switch (method) {
          case NONE -> true;
          case DELETE_FILES -> directories.empty(name);
          case DD -> zero(name, Long.MAX_VALUE);
          case HEADER_CLEANUP -> zero(name, VolumeErasure.HEADER_BYTES);
          case BLKDISCARD -> discard(name);
          case BLKDISCARD_WITH_HEADER_CLEANUP ->
              discard(name) && zero(name, VolumeErasure.HEADER_BYTES);
        };
      }
    };
  }

  /** Never writes beyond the end of the device. */
  private boolean zero(String name, long bytes) {
    DataStorage storage = mounted.ports().storage();
    String path = PodVolumes.path(name);
    Optional<Long> size = storage.size(path);
    return (size.isPresent() && storage.zero(path, 0, Math.min(size.get(), bytes)))
        || log.fail("cannot write zeros to volume " + name);
  }

  private boolean discard(String name) {
    return mounted.volumes().discard(PodVolumes.path(name))
        || log.fail("volume " + name + " does not support discard; use dd or headerCleanup");
  }
}
