package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.application.port.pod.TextFiles;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.pod.StorageKind;
import io.acko.domain.pod.StoredNamespace;
import io.acko.domain.pod.erasure.StorageHeader;
import io.acko.domain.pod.witness.NoteChange;
import io.acko.domain.pod.witness.StoredNotes;
import io.acko.domain.pod.witness.StoredWitness;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads and writes the witnesses of a namespace, beside a file or in the header of a device. */
public final class WitnessFiles {
  private static final String SUFFIX = PersistedKey.WITNESS.key();

  private final PodPorts ports;

  public WitnessFiles(PodPorts ports) {
    this.ports = ports;
  }

  public StoredNotes read(StoredNamespace namespace) {
    List<StoredWitness> witnesses = namespace.paths().stream().map(this::read).toList();
    return new StoredNotes(
        witnesses,
        witnesses.getFirst().isAbsent() && ports.files().exists(namespace.firstPath() + SUFFIX));
  }

  public StoredWitness read(String path) {
    Optional<String> content =
        isDevice(path)
            ? ports
                .storage()
                .read(path, StoredWitness.DEVICE_OFFSET, StoredWitness.DEVICE_LENGTH)
                .map(StorageHeader::textBeforeZero)
            : ports.files().read(path + SUFFIX);
    return StoredWitness.read(content.orElse(""));
  }

  /** Returns whether a data file has a witness that cannot be read. It may note late deletes. */
  public boolean isUnreadable(String path) {
    return ports.files().exists(path + SUFFIX) && ports.files().read(path + SUFFIX).isEmpty();
  }

  /** Returns whether the change has reached the disk. */
  public boolean apply(StoredNamespace namespace, NoteChange change) {
    List<String> paths = namespace.paths();
    return switch (change) {
      case NoteChange.First(StoredWitness witness) ->
          store(namespace, List.of(paths.getFirst()), witness);
      case NoteChange.Each(StoredWitness note) -> storeWhereMissing(namespace, note);
      case NoteChange.OnlyFirst(StoredWitness witness) ->
          store(namespace, paths.subList(1, paths.size()), StoredWitness.NONE)
              && store(namespace, List.of(paths.getFirst()), witness);
    };
  }

  /** A kill while a stored note is written again would leave an empty file. */
  private boolean storeWhereMissing(StoredNamespace namespace, StoredWitness note) {
    boolean isStored = true;
    for (String path : namespace.paths()) {
      isStored &=
          (!isDevice(path) && read(path).notesLateDeletes())
              ? ports.files().sync(path + SUFFIX)
              : store(namespace, List.of(path), note);
    }
    return isStored;
  }

  private boolean store(StoredNamespace namespace, List<String> paths, StoredWitness witness) {
    boolean isStored = true;
    for (String path : paths) {
      isStored &=
          isDevice(path)
              ? storeInHeader(namespace.name(), path, witness)
              : storeInFile(path + SUFFIX, witness);
    }
    return isStored;
  }

  /** The names of devices can change in a reboot, so the device must be the namespace's. */
  private boolean storeInHeader(String namespace, String path, StoredWitness witness) {
    byte[] page =
        Arrays.copyOf(witness.text().getBytes(StandardCharsets.UTF_8), StoredWitness.DEVICE_LENGTH);
    return header(path).filter(header -> header.isOf(namespace)).isPresent()
        && ports.storage().write(path, StoredWitness.DEVICE_OFFSET, page);
  }

  /**
   * A list of members often replaces an equal one, so a kill must leave one of the two. Any other
   * text is written in place: on a full disk that still ends the old witness.
   */
  private boolean storeInFile(String file, StoredWitness witness) {
    TextFiles files = ports.files();
    if (witness.isAbsent()) {
      return !files.exists(file) || (files.delete(file) && files.sync(file));
    }
    String text = witness.text() + "\n";
    return (witness.listsMembers() ? files.replace(file, text) : files.write(file, text))
        && files.sync(file);
  }

  /** Returns the header of a file or device, or empty if it cannot be read. */
  public Optional<StorageHeader> header(String path) {
    return ports.storage().read(path, 0, StorageHeader.LENGTH).map(StorageHeader::new);
  }

  private boolean isDevice(String path) {
    return ports.storage().kind(path) == StorageKind.DEVICE;
  }
}
