package io.acko.domain.status;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.spec.BackupId;
import java.util.Optional;

/**
 * A backup that may lack records of the last good backup, for example because it was taken after a
 * data loss. Normally a new backup allows a schedule to delete older backups. This backup does not
 * allow that until the user confirms it. An unconfirmed backup is restored only if the user selects
 * it explicitly (ADR 0092).
 */
public record UnconfirmedBackup(BackupId id, BackupState state) {
  /**
   * Parses an ID and a state that are separated by a space; empty for empty text. An unknown state
   * is read as {@link BackupState#NEWER_FORMAT}.
   */
  public static Optional<UnconfirmedBackup> parse(String text) {
    if (text.isEmpty()) {
      return Optional.empty();
    }
    String[] words = text.split(" ", 2);
    BackupState state =
        ApiEnum.parse(BackupState.values(), words[words.length - 1])
            .orElse(BackupState.NEWER_FORMAT);
    return Optional.of(new UnconfirmedBackup(new BackupId(words[0]), state));
  }

  /** Returns the ID and the state, separated by a space. */
  public String text() {
    return id + " " + state.text();
  }

  /** Returns a sentence that says why the backup is unconfirmed, without the final period. */
  public String describe() {
    return "The newest backup, " + id + ", is unconfirmed, because " + state.cause();
  }
}
