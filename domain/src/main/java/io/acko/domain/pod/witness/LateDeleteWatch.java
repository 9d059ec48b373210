package io.acko.domain.pod.witness;

import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.observation.NextStart;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Notes the late deletes of one namespace with its files; see {@link TimeoutCounts}. A pod with
 * that note keeps its records at its next start, which fills the replica again.
 *
 * <p>The note is written at once, because the pod can stop at any moment. It ends in one of three
 * ways:
 *
 * <ul>
 *   <li>The retransmissions have ended, and a {@link CountComparison} shows that no record is
 *       missing.
 *   <li>The retransmissions have ended, and records expire. Each server removes them at its own
 *       time, so the counts need never agree.
 *   <li>A member leaves, or this server is cut off, just after the timeout. The server that has
 *       missed the delete is then filled again.
 * </ul>
 *
 * @param doubt present while each file must have the note. The watch then restores a missing one
 */
public record LateDeleteWatch(
    TimeoutCounts counts, ExpiredRecords expirations, Optional<Doubt> doubt) {
  public static final LateDeleteWatch NEW = from(TimeoutCounts.NONE);

  /** The key in a note that was written outside a known cluster. */
  private static final String NO_CLUSTER = "0";

  /** The next state, and what to write. */
  public record Step(LateDeleteWatch next, Optional<NoteChange> change) {}

  /** Returns a watch that continues with the counts that an earlier one has saved. */
  public static LateDeleteWatch from(TimeoutCounts saved) {
    return new LateDeleteWatch(saved, ExpiredRecords.NONE, Optional.empty());
  }

  /**
   * Returns the counts to save for {@link #atStop} and for a restarted agent. They do not advance
   * while there is a note, so both write that note again if it is missing.
   */
  public TimeoutCounts countsToSave(TimeoutCounts saved) {
    return doubt.isPresent() ? saved : counts;
  }

  /** Takes a response to {@code namespace/NAME}, which must be newer than the last comparison. */
  public Step onResponse(
      String pod, InfoFields fields, StoredNotes notes, ClusterSighting cluster, Duration now) {
    return step(pod, fields, notes, cluster, /* knowsTimes= */ true, now);
  }

  /**
   * Takes the first response after a time in which no agent has watched. No one knows when in that
   * time a delete was late, so no change of the cluster excuses it, and none withdraws the note.
   */
  public Step afterGap(
      String pod, InfoFields fields, StoredNotes notes, ClusterSighting cluster, Duration now) {
    return new LateDeleteWatch(
            counts.withRecentDeletingWrites(now), expirations, doubt.map(Doubt::withoutExcuse))
        .step(pod, fields, notes, cluster, /* knowsTimes= */ false, now);
  }

  private Step step(
      String pod,
      InfoFields fields,
      StoredNotes notes,
      ClusterSighting cluster,
      boolean knowsTimes,
      Duration now) {
    TimeoutCounts.Comparison latest = counts.compareWith(fields, now);
    ExpiredRecords expired = expirations.after(fields, now);
    boolean isExcused = knowsTimes && ClusterSighting.isRecent(cluster.changedAt(), now);
    Optional<Doubt> open =
        doubt
            .map(known -> latest.showsDelay() ? known.afterTimeout(now) : known)
            .or(() -> ofStoredNote(pod, notes, now))
            .or(
                () ->
                    Optional.of(
                            Doubt.begin(
                                cluster.key().orElse(NO_CLUSTER), notes.first(), knowsTimes, now))
                        .filter(_ -> latest.showsLateDelete() && !isExcused));
    if (open.filter(one -> isRefuted(one, expired.areOngoing(fields, now), cluster, now))
        .isPresent()) {
      return new Step(
          new LateDeleteWatch(latest.counts(), expired, Optional.empty()),
          open.map(one -> new NoteChange.OnlyFirst(one.successor(pod, cluster))));
    }
    return new Step(
        new LateDeleteWatch(latest.counts(), expired, open),
        open.filter(_ -> !notes.hasLateDeletesBesideEachFile())
            .map(one -> new NoteChange.Each(StoredWitness.ofLateDeletes(pod, one.clusterKey()))));
  }

  /** Takes over the note of an earlier agent or server. */
  private static Optional<Doubt> ofStoredNote(String pod, StoredNotes notes, Duration now) {
    String key = notes.first().clusterKey().orElse(NO_CLUSTER);
    return Optional.of(
            Doubt.begin(key, StoredWitness.ending(pod, key), /* isExcusable= */ false, now))
        .filter(_ -> notes.hasLateDeletes());
  }

  private static boolean isRefuted(
      Doubt open, boolean doRecordsExpire, ClusterSighting cluster, Duration now) {
    boolean isSettledMember =
        cluster.key().isPresent() && !ClusterSighting.isRecent(cluster.changedAt(), now);
    return open.comparison().showsEqualCounts()
        || (open.haveRetransmissionsEnded(now) && isSettledMember && doRecordsExpire);
  }

  /**
   * Returns whether the agent should compare the counts now, provided that the cluster is stable.
   */
  public boolean isDueForComparison(Duration now) {
    return doubt.filter(one -> one.isDueForComparison(now)).isPresent();
  }

  /** Takes the readings of one attempt. There are none if a member has not responded. */
  public LateDeleteWatch afterComparison(List<CountComparison.Reading> readings, Duration now) {
    return new LateDeleteWatch(counts, expirations, doubt.map(one -> one.after(readings, now)));
  }

  /** Takes the fact that the server migrates records, or has no cluster. */
  public LateDeleteWatch whileUnstable(Duration now) {
    return new LateDeleteWatch(counts, expirations, doubt.map(one -> one.whileUnstable(now)));
  }

  /**
   * Withdraws a recent note, unless the cluster has grown.
   *
   * @param newSize the size of the new cluster, or 0 if the server has none
   */
  public Step onClusterChange(ClusterSighting old, int newSize, Duration now) {
    Optional<Doubt> explained =
        doubt.filter(
            one -> ClusterSighting.isRecent(one.excusableSince(), now) && newSize <= old.size());
    return new Step(
        new LateDeleteWatch(
            counts,
            expirations,
            doubt
                .filter(_ -> explained.isEmpty())
                .map(one -> one.withoutExcuse().whileUnstable(now))),
        explained.map(one -> new NoteChange.OnlyFirst(one.replaced())));
  }

  /** Returns what the notes would let the pod do if its server stopped now. */
  public NextStart nextStart(StoredNotes notes, Duration now) {
    return doubt
        .map(one -> one.isLasting(now) ? NextStart.IN_LASTING_DOUBT : NextStart.IN_DOUBT)
        .orElse(notes.first().listsMembers() ? NextStart.COULD_BE_EMPTY : NextStart.NO_WITNESS);
  }

  /**
   * Covers the time since the last response, just before the server is stopped.
   *
   * @param saved the counts that the watch has last saved
   */
  public static Optional<NoteChange> atStop(String pod, TimeoutCounts saved, InfoFields fields) {
    return saved
            .withRecentDeletingWrites(Duration.ZERO)
            .compareWith(fields, Duration.ZERO)
            .showsLateDelete()
        ? Optional.of(new NoteChange.Each(StoredWitness.ofLateDeletes(pod, NO_CLUSTER)))
        : Optional.empty();
  }
}
