package io.acko.domain.pod.witness;

import io.acko.domain.aerospike.info.InfoFields;
import java.time.Duration;
import java.util.Optional;

/**
 * Notes the late deletes of one namespace with its files; see {@link TimeoutCounts}. A pod with
 * that note keeps its records at its next start, which fills the replica again.
 *
 * <p>The note is written at once, because the pod can stop at any moment. But deletes also time out
 * just before a member leaves or this server is cut off. Those are harmless, because the server
 * that has missed them is filled again. A departure soon after the note therefore withdraws it.
 *
 * @param suspicion present while a departure could still explain the note
 * @param keepsNote whether each file must have the note. The watch then restores a missing one
 * @param isQuiet whether the last response showed no further late delete
 */
public record LateDeleteWatch(
    TimeoutCounts counts, Optional<Suspicion> suspicion, boolean keepsNote, boolean isQuiet) {
  public static final LateDeleteWatch NEW = from(TimeoutCounts.NONE);

  /**
   * A note that may still be withdrawn.
   *
   * @param before the witness that the note has replaced
   * @param wasConnected whether all members have responded since
   */
  public record Suspicion(Duration since, StoredWitness before, boolean wasConnected) {}

  /** The next state, and what to write. */
  public record Step(LateDeleteWatch next, Optional<NoteChange> change) {}

  /** Returns a watch that continues with the counts that an earlier one has saved. */
  public static LateDeleteWatch from(TimeoutCounts saved) {
    return new LateDeleteWatch(saved, Optional.empty(), false, true);
  }

  /**
   * Returns the counts to save for {@link #atStop} and for a restarted agent. They do not advance
   * while there is a note, so both write that note again if it is missing.
   */
  public TimeoutCounts countsToSave(TimeoutCounts saved) {
    return keepsNote ? saved : counts;
  }

  /** Takes a response to {@code namespace/NAME}. */
  public Step onResponse(
      String pod, InfoFields fields, StoredNotes notes, ClusterSighting cluster, Duration now) {
    TimeoutCounts.Comparison comparison = counts.compareWith(fields, now);
    boolean isNew =
        comparison.showsLateDelete()
            && !ClusterSighting.isRecent(cluster.changedAt(), now)
            && !notes.hasLateDeletes();
    boolean writes = isNew || (keepsNote && !notes.hasLateDeletesBesideEachFile());
    return new Step(
        new LateDeleteWatch(
            comparison.counts(),
            isNew ? Optional.of(new Suspicion(now, notes.first(), false)) : suspicion,
            keepsNote || isNew,
            !comparison.showsLateDelete()),
        writes
            ? Optional.of(
                new NoteChange.Each(StoredWitness.ofLateDeletes(pod, cluster.key().orElse("0"))))
            : Optional.empty());
  }

  /**
   * Takes the first response after a time in which no agent has watched. No one knows when in that
   * time a delete was late, so no change of the cluster excuses it, and none withdraws the note.
   */
  public Step afterGap(String pod, InfoFields fields, StoredNotes notes, Duration now) {
    LateDeleteWatch wary =
        new LateDeleteWatch(
            counts.withRecentDeletingWrites(now), Optional.empty(), keepsNote, true);
    Step step = wary.onResponse(pod, fields, notes, ClusterSighting.NONE, now);
    return new Step(step.next().withSuspicion(Optional.empty()), step.change());
  }

  /** Returns whether the pod should ask the other members if they are still in its cluster. */
  public boolean isInQuestion(Duration now) {
    return ClusterSighting.isRecent(suspicion.map(Suspicion::since), now);
  }

  /** A member that is stopping still responds for a moment, so the timeouts must have ended too. */
  public LateDeleteWatch afterAllMembersResponded() {
    return withSuspicion(
        suspicion.filter(_ -> !isQuiet).map(one -> new Suspicion(one.since(), one.before(), true)));
  }

  /**
   * Withdraws a recent note, unless the cluster has grown or the server was cut off only later.
   *
   * @param newSize the size of the new cluster, or 0 if the server has none
   */
  public Step onClusterChange(ClusterSighting old, int newSize, Duration now) {
    Optional<Suspicion> explained =
        suspicion.filter(
            one ->
                isInQuestion(now)
                    && newSize <= old.size()
                    && !(newSize == 0 && one.wasConnected()));
    return new Step(
        new LateDeleteWatch(counts, Optional.empty(), keepsNote && explained.isEmpty(), isQuiet),
        explained.map(one -> new NoteChange.OnlyFirst(one.before())));
  }

  /**
   * Covers the time since the last response, just before the server is stopped.
   *
   * @param saved the counts that the watch has last saved
   */
  public static Optional<NoteChange> atStop(String pod, TimeoutCounts saved, InfoFields fields) {
    return saved.compareWith(fields, Duration.ZERO).showsLateDelete()
        ? Optional.of(new NoteChange.Each(StoredWitness.ofLateDeletes(pod, "0")))
        : Optional.empty();
  }

  private LateDeleteWatch withSuspicion(Optional<Suspicion> next) {
    return new LateDeleteWatch(counts, next, keepsNote, isQuiet);
  }
}
