package io.acko.domain.status;

import io.acko.domain.spec.BackupId;
import java.util.Optional;

/**
 * A backup that does not continue the last good one. It replaces no other, and is restored only by
 * name, until a person confirms it (ADR 0092).
 *
 * @param cause the state in its manifest
 */
public record UnconfirmedBackup(BackupId id, String cause) {
  /** Parses the form of {@link #text}; empty for empty text. */
  public static Optional<UnconfirmedBackup> parse(String text) {
    String[] words = text.split(" ", 2);
    return text.isEmpty()
        ? Optional.empty()
        : Optional.of(new UnconfirmedBackup(new BackupId(words[0]), words[words.length - 1]));
  }

  /** Returns the ID and the cause, separated by a space. */
  public String text() {
    return id + " " + cause;
  }

  /** Returns a sentence without its period. */
  public String describe() {
    return "The newest backup, "
        + id
        + ", is unconfirmed, because "
        + switch (cause) {
          case "NewCluster" ->
              "the cluster was created again and has not restored the last good backup";
          case "LossReported" -> "the cluster may have lost records since the last good backup";
          case "RecordsDropped" -> "a namespace has lost over a third of its records";
          case "Diverged" -> "it continues an older backup than the one that was confirmed";
          default -> "its state is " + cause;
        };
  }
}
