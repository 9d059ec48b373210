package io.acko.application.pod.erasure;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.witness.UnwatchedMarks;
import io.acko.application.pod.witness.WitnessFiles;
import io.acko.application.port.pod.DataStorage;
import io.acko.domain.pod.LockResult;
import io.acko.domain.pod.StorageKind;
import io.acko.domain.pod.StoredNamespace;
import io.acko.domain.pod.erasure.DeviceErasure;
import io.acko.domain.pod.erasure.ErasureRule;
import io.acko.domain.pod.erasure.StoredFile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Empties data files and raw devices. An erasure has three steps: {@link #check}, {@link #begin}
 * and {@link #finish}. The caller first makes sure that the other servers hold the records.
 */
public final class EraseStorage {
  private final PodPorts ports;
  private final DataStorage storage;
  private final WitnessFiles witnesses;

  public EraseStorage(PodPorts ports) {
    this.ports = ports;
    this.storage = ports.storage();
    this.witnesses = new WitnessFiles(ports);
  }

  public StoredFile inspect(String path) {
    return new StoredFile(path, storage.kind(path), storage.size(path), witnesses.header(path));
  }

  /**
   * Locks the existing files of these namespaces, and applies the {@link ErasureRule}. The locks
   * last until the next check, or until the caller releases them.
   */
  public ErasureRule.Verdict check(List<StoredNamespace> namespaces, ErasureRule.Origin origin) {
    storage.releaseLocks();
    List<ErasureRule.Candidate> candidates = new ArrayList<>();
    for (StoredNamespace namespace : namespaces) {
      namespace.paths().stream()
          .filter(path -> storage.kind(path) != StorageKind.ABSENT)
          .forEach(path -> candidates.add(candidate(namespace.name(), path)));
    }
    return ErasureRule.decide(candidates, origin);
  }

  /** Reads the file under its lock. */
  private ErasureRule.Candidate candidate(String namespace, String path) {
    Optional<LockResult> lock =
        storage.kind(path) == StorageKind.FILE ? Optional.of(storage.lock(path)) : Optional.empty();
    return new ErasureRule.Candidate(
        namespace, inspect(path), storage.isWritable(path), lock, doubt(path));
  }

  private ErasureRule.Doubt doubt(String path) {
    if (witnesses.read(path).notesLateDeletes() || witnesses.isUnreadable(path)) {
      return ErasureRule.Doubt.LATE_DELETE;
    }
    return new UnwatchedMarks(ports).isSet(path)
        ? ErasureRule.Doubt.UNWATCHED
        : ErasureRule.Doubt.NONE;
  }

  /** Makes the records unreadable for a server, which takes a moment. Returns false on an error. */
  public boolean begin(ErasureRule.Permitted permit) {
    return permit.files().stream().allMatch(this::begin);
  }

  private boolean begin(StoredFile file) {
    if (!file.isDevice()) {
      return storage.truncate(file.path());
    }
    return file.unfinishedErasure().isPresent()
        || file.size()
            .map(size -> DeviceErasure.ofUsedBlocks(size, offset -> mayBeUsed(file, offset)))
            .filter(erasure -> storage.write(file.path(), 0, erasure.note()))
            .isPresent();
  }

  private boolean mayBeUsed(StoredFile device, long offset) {
    return storage
        .read(device.path(), offset, 1)
        .filter(one -> Arrays.equals(one, new byte[1]))
        .isEmpty();
  }

  /**
   * Zeroes each of these paths that is a device with a begun erasure, whichever pod has begun it.
   * That can take minutes. Returns false on an error.
   */
  public boolean finish(List<String> paths) {
    return paths.stream()
        .allMatch(
            path -> inspect(path).unfinishedErasure().map(one -> zero(path, one)).orElse(true));
  }

  private boolean zero(String path, DeviceErasure erasure) {
    ports.log().say("zeroing " + erasure.end() + " bytes of " + path);
    return erasure.ranges().stream()
        .allMatch(range -> storage.zero(path, range.offset(), range.length()));
  }
}
