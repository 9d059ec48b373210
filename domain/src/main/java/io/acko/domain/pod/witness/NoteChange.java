package io.acko.domain.pod.witness;

/** A write to the {@link StoredNotes} of a namespace. {@link StoredWitness#NONE} removes one. */
public sealed interface NoteChange {
  /** Replaces the witness of the first file. */
  record First(StoredWitness witness) implements NoteChange {}

  /** Gives every file this note of late deletes, unless it has one. */
  record Each(StoredWitness witness) implements NoteChange {}

  /** Removes the witnesses of the other files, and then replaces that of the first. */
  record OnlyFirst(StoredWitness witness) implements NoteChange {}
}
