package io.acko.domain.pod.witness;

import java.util.List;

/**
 * The witnesses beside all files or devices of one namespace. Only a note of late deletes is beside
 * each of them, because an edit can change their order.
 *
 * @param byFile in the order of the configuration
 * @param hasEmptyFile whether the first witness is a file that is empty or cannot be read
 */
public record StoredNotes(List<StoredWitness> byFile, boolean hasEmptyFile) {
  public StoredNotes {
    byFile = List.copyOf(byFile);
  }

  public StoredWitness first() {
    return byFile.getFirst();
  }

  public boolean hasLateDeletes() {
    return byFile.stream().anyMatch(StoredWitness::notesLateDeletes);
  }

  boolean hasLateDeletesBesideEachFile() {
    return byFile.stream().allMatch(StoredWitness::notesLateDeletes);
  }
}
