package io.acko.domain.status;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.spec.BackupId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A backup that may lack records of the last good backup, for example because it was taken after a
 * data loss. Normally a new backup allows a schedule to delete older backups. This backup does not
 * allow that until the user confirms it. An unconfirmed backup is restored only if the user selects
 * it explicitly (ADR 0092).
 *
 * @param counts the namespaces that may lack records; empty if they are unknown
 */
public record UnconfirmedBackup(BackupId id, BackupState state, List<RecordCounts> counts) {
  public UnconfirmedBackup {
    counts = List.copyOf(counts);
  }

  /**
   * Parses an ID and a state that are separated by a space; empty for empty text. An unknown state
   * is read as {@link BackupState#NEWER_FORMAT}.
   */
  public static Optional<UnconfirmedBackup> parse(String text, List<RecordCounts> counts) {
    if (text.isEmpty()) {
      return Optional.empty();
    }
    String[] words = text.split(" ", 2);
    BackupState state =
        ApiEnum.parse(BackupState.values(), words[words.length - 1])
            .orElse(BackupState.NEWER_FORMAT);
    return Optional.of(new UnconfirmedBackup(new BackupId(words[0]), state, counts));
  }

  /** Returns the ID and the state, separated by a space. */
  public String text() {
    return id + " " + state.text();
  }

  /** Returns the namespaces that a restore has to cover; empty for all. */
  public List<String> namespaces() {
    return counts.stream().map(RecordCounts::namespace).toList();
  }

  /** Returns why the backup is unconfirmed and its counts, without the final period. */
  public String describe() {
    return "The newest backup, "
        + id
        + ", is unconfirmed, because "
        + state.cause()
        + counts.stream().map(one -> ". " + one.describe()).collect(Collectors.joining());
  }
}
