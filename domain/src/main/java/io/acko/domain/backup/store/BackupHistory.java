package io.acko.domain.backup.store;

import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.BackupState;
import io.acko.domain.status.RecordCounts;
import io.acko.domain.status.UnconfirmedBackup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The backups of one cluster in a backup store, and which of them can be trusted (ADR 0092).
 *
 * <p>A backup of a cluster that has lost its data completes like any other, but it must not replace
 * the older backups. Each new backup is therefore compared with the earlier ones. It is
 * <em>good</em> unless, for example, the cluster was recreated, has reported a data loss, or has
 * far fewer records than expiry explains. The user can <em>confirm</em> a backup that is not good,
 * and so declare that its data is right. {@link BackupState} lists all states.
 *
 * <p>A backup that lacks bins is not good either, and no confirmation changes that. Its lineage
 * still says whether the cluster has lost data, so a later backup with all bins can be good.
 *
 * <p>If a backup is unreadable and its cluster is unknown, it is included in the history of every
 * cluster.
 */
public final class BackupHistory {

  /** A restore of a whole backup that a cluster has completed since it last lost data. */
  public record Restore(BackupId backup, Instant startedAt) {}

  /** The backups that are not dated in the future, oldest first. */
  private final List<StoredBackup> past;

  /**
   * The backups that are dated in the future. Their real order among the others is unknown, so they
   * keep the state that their manifest records.
   */
  private final List<StoredBackup> future;

  /** The newest backup that a person has confirmed. Retention may have deleted it. */
  private final Optional<BackupId> confirmed;

  private BackupHistory(List<StoredBackup> stored, Instant now) {
    this.future = stored.stream().filter(one -> StoredBackup.isInFuture(one.id(), now)).toList();
    List<StoredBackup> dated = stored.subList(0, stored.size() - future.size());
    this.confirmed =
        dated.stream()
            .flatMap(one -> one.confirmed().stream())
            .filter(id -> !StoredBackup.isInFuture(id, now))
            .max(Comparator.naturalOrder());
    Set<BackupId> kept = named(stored, BackupLineage::kept);
    Set<BackupId> superseded = named(stored, BackupLineage::superseded);
    this.past = dated.stream().map(one -> one.withState(state(one, kept, superseded))).toList();
  }

  /** Reads the history of a cluster. */
  public static BackupHistory of(StoreContents contents, ClusterKey cluster, Instant now) {
    return of(read(contents), Optional.of(cluster), now);
  }

  private static BackupHistory of(
      List<StoredBackup> all, Optional<ClusterKey> cluster, Instant now) {
    return new BackupHistory(
        all.stream()
            .filter(one -> one.cluster().isEmpty() || one.cluster().equals(cluster))
            .toList(),
        now);
  }

  /** Returns the backups of all clusters, oldest first. */
  public static List<StoredBackup> ofAllClusters(StoreContents contents, Instant now) {
    List<StoredBackup> all = read(contents);
    return all.stream()
        .map(StoredBackup::cluster)
        .distinct()
        .flatMap(cluster -> of(all, cluster, now).backups().stream())
        .distinct()
        .sorted(Comparator.comparing(StoredBackup::id))
        .toList();
  }

  private static List<StoredBackup> read(StoreContents contents) {
    return contents.directories().stream()
        .filter(contents::isBackup)
        .map(id -> StoredBackup.read(contents, id))
        .toList();
  }

  /** Collects the IDs in one list of the lineage, such as {@code kept}, from all manifests. */
  private static Set<BackupId> named(
      List<StoredBackup> backups, Function<BackupLineage, List<BackupId>> list) {
    return backups.stream()
        .flatMap(one -> one.manifest().stream())
        .flatMap(manifest -> list.apply(manifest.lineage()).stream())
        .collect(Collectors.toSet());
  }

  /** Returns the current state of a backup. */
  private BackupState state(StoredBackup backup, Set<BackupId> kept, Set<BackupId> superseded) {
    if (!backup.lacksBins()) {
      return stateByLineage(backup, kept, superseded);
    }
    if (superseded.contains(backup.id()) || isSettled(backup.id())) {
      return BackupState.SUPERSEDED;
    }
    BackupState byLineage = stateByLineage(backup, kept, superseded);
    return byLineage.isGood() ? BackupState.BINS_MISSING : byLineage;
  }

  /**
   * Returns the state of a backup that has all its bins. It can differ from the stored state if the
   * user has since confirmed a backup, or if the number of records has recovered from a drop.
   */
  private BackupState stateByLineage(
      StoredBackup backup, Set<BackupId> kept, Set<BackupId> superseded) {
    BackupState stored = backup.state();
    if (stored.isUnreadable()) {
      return stored;
    }
    // True if this backup's files do not name the newest confirmation. The backup was then made
    // before the user gave that confirmation, but it can be newer than the confirmed backup.
    boolean predatesConfirmation =
        backup.confirmed().map(this::isSettled).orElse(confirmed.isPresent());
    if (predatesConfirmation && isSettled(backup.id())) {
      return stored.isGood() ? BackupState.GOOD : BackupState.SUPERSEDED;
    }
    boolean isConfirmed = confirmed.equals(Optional.of(backup.id()));
    if (!isConfirmed && !stored.isGood()) {
      return superseded.contains(backup.id()) ? BackupState.SUPERSEDED : stored;
    }
    // This backup was good, and is newer than the confirmed backup. But the confirmation did not
    // mark it, so its data does not follow from the confirmed data.
    if (!isConfirmed && predatesConfirmation) {
      return BackupState.DIVERGED;
    }
    return kept.contains(backup.id()) ? BackupState.KEPT : BackupState.GOOD;
  }

  /** Returns whether a person has confirmed a later backup. */
  private boolean isSettled(BackupId id) {
    return confirmed.isPresent() && id.compareTo(confirmed.get()) < 0;
  }

  /** Returns the backups, oldest first. */
  public List<StoredBackup> backups() {
    return Stream.concat(
            past.stream(), future.stream().map(one -> one.withState(BackupState.DATED_IN_FUTURE)))
        .toList();
  }

  /** Returns the backups in a state, oldest first. */
  public List<BackupId> inState(BackupState state) {
    return backups().stream().filter(one -> one.state() == state).map(StoredBackup::id).toList();
  }

  /** Returns the newest backup whose data is taken to be right. */
  public Optional<StoredBackup> lastGood() {
    return past.reversed().stream().filter(one -> one.state().isGood()).findFirst();
  }

  /**
   * Returns the backup to restore if the user has not named one. This is normally the last good
   * backup. If a newer backup is unreadable, the unreadable backup is returned, so that the restore
   * fails. Restoring an older backup instead would lose data without notice.
   */
  public Optional<StoredBackup> toRestore() {
    return past.reversed().stream()
        .filter(one -> one.state().isGood() || one.state().isUnreadable())
        .findFirst();
  }

  /** Returns the newest backup if it is not good; otherwise empty. */
  public Optional<UnconfirmedBackup> unconfirmed() {
    if (past.isEmpty() || past.getLast().state().isGood()) {
      return Optional.empty();
    }
    StoredBackup newest = past.getLast();
    List<RecordCounts> counts =
        newest
            .manifest()
            .filter(_ -> newest.state() != BackupState.BINS_MISSING)
            .map(one -> countsInDoubt(one.origin(), one.data()))
            .orElse(List.of());
    return Optional.of(new UnconfirmedBackup(newest.id(), newest.state(), counts));
  }

  /**
   * Returns the counts of the namespaces of which an unconfirmed backup may lack records. These are
   * the namespaces whose number of records has dropped, each with its largest earlier number. If no
   * number has dropped, any namespace of the last good backup may lack records.
   */
  public List<RecordCounts> countsInDoubt(BackupOrigin origin, BackupData data) {
    Map<String, RecordCounts> dropped = new TreeMap<>();
    compare(references(), origin, data)
        .filter(RecordComparison::hasDropped)
        .map(RecordComparison::counts)
        .sorted(Comparator.comparingLong(RecordCounts::earlierRecords))
        .forEachOrdered(counts -> dropped.put(counts.namespace(), counts));
    return dropped.isEmpty()
        ? compare(lastGood().stream().toList(), origin, data).map(RecordComparison::counts).toList()
        : List.copyOf(dropped.values());
  }

  /** Compares a new backup with the backups in the store. */
  public BackupLineage lineageOf(BackupOrigin origin, BackupData data, Optional<Restore> restore) {
    boolean restored = restore.isPresent() && isOfLastGood(restore.get());
    Optional<StoredBackup> previous = restored ? lastGood() : newest();
    BackupState state =
        previous.map(one -> stateAfter(one, restored, origin, data)).orElse(BackupState.GOOD);
    String line =
        previous
            .flatMap(StoredBackup::manifest)
            .filter(one -> restored || one.origin().clusterUid().equals(origin.clusterUid()))
            .map(one -> one.lineage().line())
            .orElse(origin.clusterUid().text());

    List<BackupId> kept = new ArrayList<>(inState(BackupState.KEPT));
    List<BackupId> superseded = new ArrayList<>(inState(BackupState.SUPERSEDED));
    superseded.removeIf(this::isSettled);
    List<BackupId> dip = dip().map(StoredBackup::id).toList();
    // The number of records has recovered from a drop without a restore of the last good backup.
    // Keep that backup, and mark the backups made during the drop as superseded.
    if (state.isGood() && !restored && !dip.isEmpty()) {
      lastGood().map(StoredBackup::id).ifPresent(kept::add);
      superseded.addAll(dip.reversed());
    }
    if (state.isGood() && !origin.lacksBins(data)) {
      superseded.addAll(withoutBins(previous.map(StoredBackup::id)));
    }
    return new BackupLineage(
        state, line, previous.map(StoredBackup::id), confirmed, kept, superseded);
  }

  /**
   * Returns the consecutive backups up to {@code last} that lack bins, newest first. The list ends
   * at a loss or a drop in records, because the backup before it may be the last with those
   * records.
   */
  private List<BackupId> withoutBins(Optional<BackupId> last) {
    List<BackupId> chain = new ArrayList<>();
    Optional<BackupId> next = last;
    for (StoredBackup one : past.reversed()) {
      if (next.equals(Optional.of(one.id())) && one.state() == BackupState.BINS_MISSING) {
        chain.add(one.id());
        next =
            one.manifest()
                .map(BackupManifest::lineage)
                .filter(lineage -> lineage.state().isGood())
                .flatMap(BackupLineage::previous);
      }
    }
    return chain;
  }

  /** Returns the latest consecutive backups that have too few records, newest first. */
  private Stream<StoredBackup> dip() {
    return past.reversed().stream().takeWhile(one -> one.state() == BackupState.RECORDS_DROPPED);
  }

  /**
   * Returns the backup with which a new backup is compared. If all backups are dated in the future,
   * the newest of them is used. Without this fallback, a wrong clock would make the new backup look
   * like the cluster's first backup, which always counts as good.
   */
  private Optional<StoredBackup> newest() {
    return Stream.concat(past.reversed().stream(), future.reversed().stream()).findFirst();
  }

  /**
   * Returns whether the cluster has restored the last good backup, and no backup was made since.
   * Only the first backup after a restore counts as the successor of the restored backup.
   */
  private boolean isOfLastGood(Restore restore) {
    return lastGood().map(StoredBackup::id).equals(Optional.of(restore.backup()))
        && past.getLast().id().startedAt().isBefore(restore.startedAt());
  }

  /**
   * Returns the state of a new backup that follows {@code previous}.
   *
   * @param restored whether the cluster has just restored {@code previous}. It then does not matter
   *     that the cluster was recreated or had reported a loss
   */
  private BackupState stateAfter(
      StoredBackup previous, boolean restored, BackupOrigin origin, BackupData data) {
    if (previous.manifest().isEmpty()) {
      return BackupState.PREVIOUS_UNREADABLE;
    }
    Optional<BackupState> interruption = interruption(previous.manifest().get().origin(), origin);
    if (!restored && interruption.isPresent()) {
      return interruption.get();
    }
    if (!isUninterrupted(previous.state())) {
      return previous.state();
    }
    if (hasDropped(references(), origin, data)) {
      return BackupState.RECORDS_DROPPED;
    }
    boolean recoveryUnknown =
        previous.state() == BackupState.RECORDS_DROPPED && !canJudgeRecovery();
    return recoveryUnknown ? BackupState.PREVIOUS_UNREADABLE : BackupState.GOOD;
  }

  /**
   * Returns whether enough backups are readable to decide that the number of records has recovered.
   * An unreadable backup after the last good one may have had the most records.
   */
  private boolean canJudgeRecovery() {
    return toRestore().equals(lastGood())
        && dip().flatMap(one -> one.manifest().stream()).allMatch(this::stillShowsDrop);
  }

  /**
   * Takes a backup that had too few records, and returns whether a readable backup still proves
   * that drop. If the larger backup was damaged or deleted, the number of records would wrongly
   * seem to have recovered.
   */
  private boolean stillShowsDrop(BackupManifest dropped) {
    Optional<BackupId> since = dropped.lineage().confirmed();
    List<StoredBackup> compared =
        backups().stream()
            .filter(one -> since.isEmpty() || one.id().compareTo(since.get()) >= 0)
            .toList();
    return hasDropped(compared, dropped.origin(), dropped.data());
  }

  private static Optional<BackupState> interruption(BackupOrigin earlier, BackupOrigin later) {
    if (!earlier.clusterUid().equals(later.clusterUid())) {
      return Optional.of(BackupState.NEW_CLUSTER);
    }
    if (!earlier.noLossSince().equals(later.noLossSince())) {
      return Optional.of(BackupState.LOSS_REPORTED);
    }
    return Optional.empty();
  }

  /**
   * Returns whether a good backup can follow a backup in this state without any action by the user.
   * Of the states that are not good, only missing bins and a drop in records can end by themselves.
   */
  private static boolean isUninterrupted(BackupState state) {
    return hasGoodLineage(state) || state == BackupState.RECORDS_DROPPED;
  }

  /** Returns whether nothing indicates that the cluster had lost data before this backup. */
  private static boolean hasGoodLineage(BackupState state) {
    return state.isGood() || state == BackupState.BINS_MISSING;
  }

  /**
   * Returns the backups with whose record counts a new backup is compared. These are the backups
   * that the new backup could replace. Backups older than the last confirmed backup are left out. A
   * comparison with only the previous backup would miss a gradual loss.
   */
  private List<StoredBackup> references() {
    return Stream.concat(
            past.stream()
                .filter(one -> !isSettled(one.id()))
                .filter(
                    one -> isUninterrupted(one.state()) || one.state() == BackupState.SUPERSEDED),
            future.stream()
                .filter(one -> isUninterrupted(one.state()) && one.confirmed().equals(confirmed)))
        .toList();
  }

  private static boolean hasDropped(
      List<StoredBackup> references, BackupOrigin origin, BackupData data) {
    return compare(references, origin, data).anyMatch(RecordComparison::hasDropped);
  }

  private static Stream<RecordComparison> compare(
      List<StoredBackup> references, BackupOrigin origin, BackupData data) {
    return references.stream()
        .flatMap(one -> one.manifest().stream())
        .flatMap(earlier -> origin.compare(earlier.data(), data));
  }

  /**
   * Returns the writes that mark a backup as confirmed, together with the later backups that
   * continue its data, which means that they show no data loss since that backup. The newest backup
   * is marked first, so that an interruption cannot turn an older backup into the last good one.
   *
   * <p>There are no writes if:
   *
   * <ul>
   *   <li>the backup is not in this history,
   *   <li>it is unreadable or superseded, or
   *   <li>it or a later backup is already confirmed.
   * </ul>
   */
  public List<StoreOperation> confirm(BackupId id) {
    List<StoredBackup> from = past.stream().dropWhile(one -> !one.id().equals(id)).toList();
    if (from.isEmpty() || isSettled(id) || confirmed.equals(Optional.of(id))) {
      return List.of();
    }
    BackupState state = from.getFirst().state();
    if (state.isUnreadable() || state == BackupState.SUPERSEDED) {
      return List.of();
    }
    List<StoredBackup> good =
        hasGoodLineage(state)
            ? from.stream().filter(one -> hasGoodLineage(one.state())).toList()
            : continuation(from);
    return good.reversed().stream()
        .<StoreOperation>map(
            one ->
                new StoreOperation.WriteFile(
                    StoreLayout.path(one.id(), StoreLayout.CONFIRMED_PREFIX + id), id + "\n"))
        .toList();
  }

  /**
   * Returns the first backup of the list, and the following backups that continue its data. A
   * confirmation of the first backup makes all of them good.
   */
  private static List<StoredBackup> continuation(List<StoredBackup> backups) {
    List<StoredBackup> chain = new ArrayList<>(backups.subList(0, 1));
    for (StoredBackup next : backups.subList(1, backups.size())) {
      if (next.manifest().isEmpty() || !continues(chain, next.manifest().get())) {
        break;
      }
      chain.add(next);
    }
    return chain;
  }

  private static boolean continues(List<StoredBackup> chain, BackupManifest next) {
    StoredBackup last = chain.getLast();
    return next.lineage().previous().filter(id -> id.compareTo(last.id()) >= 0).isPresent()
        && interruption(last.manifest().orElseThrow().origin(), next.origin()).isEmpty()
        && !hasDropped(chain, next.origin(), next.data());
  }
}
