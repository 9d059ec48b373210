package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.backup.SimulatedBackupStore;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks three rules for backups and restores:
 *
 * <ul>
 *   <li>A record that was backed up stays in the backup store until a person accepts its loss.
 *   <li>A restore without a backup ID never picks a backup that was taken after a data loss, or a
 *       backup of another cluster.
 *   <li>A copy of a restore resource starts no Job.
 * </ul>
 *
 * <p>The oracle knows the records of each backup and the actions of the workload. It never reads a
 * backup's manifest.
 */
public final class BackupOracle implements Oracle {
  private static final String NAMESPACE = "test";

  /** The documented default of {@code retention.maxRecordDropPercent}. */
  private static final int TOLERATED_DROP_PERCENT = 33;

  private final SimulatedBackupStore store;
  private final InstantSource clock;
  private final OracleViolations violations;

  /**
   * The record keys in each backup that the cluster's Jobs have completed, by backup ID. Includes
   * deleted backups.
   */
  private final NavigableMap<String, Set<String>> backups = new TreeMap<>();

  private final SortedSet<String> stored = new TreeSet<>();
  private final Set<String> damaged = new TreeSet<>();
  private final Set<String> planted = new TreeSet<>();

  /**
   * The initial records, without those that the application deleted or whose loss was confirmed.
   */
  private final Set<String> original = new TreeSet<>();

  /** When the application last deleted each record. */
  private final Map<String, Instant> deletedAt = new TreeMap<>();

  private final Map<String, PodStart> podStarts = new TreeMap<>();
  private final Set<String> copies = new TreeSet<>();

  /** The ID of the newest backup that a person has confirmed, or "". IDs sort by time. */
  private String confirmed = "";

  private Instant restoredAt = Instant.MIN;

  /** The store when a Job's pod started. The Job need not know of anything that happened later. */
  private record PodStart(String newest, Set<String> damaged) {}

  public BackupOracle(
      SimulatedBackupStore store,
      InstantSource clock,
      List<String> original,
      OracleViolations violations) {
    this.store = store;
    this.clock = clock;
    this.original.addAll(original);
    this.violations = violations;
  }

  /** Returns the backups of the cluster's Jobs that are in the store, oldest first. */
  public List<String> stored() {
    return List.copyOf(stored);
  }

  /**
   * Returns whether retention is responsible for deleting this backup. A {@linkplain
   * #damaged(String) damaged} or {@linkplain #planted(String) planted} backup is left to a person.
   */
  public boolean isLeftToRetention(String id) {
    return !damaged.contains(id) && !planted.contains(id);
  }

  /**
   * Records that a person has confirmed a backup, and so accepts the loss of the records that only
   * earlier backups contain.
   */
  public void confirmed(String id) {
    if (id.compareTo(confirmed) > 0) {
      confirmed = id;
      original.retainAll(keys(id));
    }
  }

  /** Records that the application has deleted a record. */
  public void deleted(String key) {
    deletedAt.put(key, clock.instant());
    original.remove(key);
  }

  /** Records that a backup's manifest is missing or corrupt. */
  public void damaged(String id) {
    damaged.add(id);
  }

  /** Records a backup of another cluster or with a wrong date, which no Job may pick or delete. */
  public void planted(String id) {
    planted.add(id);
  }

  /** Records that a resource is the copy of a resource that has already run. */
  public void copied(Uid resource) {
    copies.add(resource.text());
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOf(Kinds.JOB_POD)) {
      checkStore(change.after());
    } else if (change.isOf(Kinds.JOB)
        && change.after().owner().map(Uid::text).filter(copies::contains).isPresent()) {
      violations.reportBlocking(this, "a copied resource runs again: " + change.key());
    } else if (change.isOf(BackupKind.RESTORE.kind())) {
      checkRestore(change);
    }
  }

  /**
   * Checks the backups that were deleted since the last call. The status of a Job's pod changes
   * after each of its actions, so the given pod must have deleted them.
   */
  private void checkStore(StoredObject pod) {
    List<String> complete = store.complete();
    for (String id : complete) {
      if (!planted.contains(id) && stored.add(id)) {
        backups.put(id, Set.copyOf(store.keys(id, NAMESPACE)));
      }
    }
    PodStart start =
        podStarts.computeIfAbsent(
            pod.uid().text(),
            _ -> new PodStart(backups.isEmpty() ? "" : backups.lastKey(), Set.copyOf(damaged)));
    List<String> deleted = stored.stream().filter(id -> !complete.contains(id)).toList();
    stored.retainAll(complete);
    deleted.forEach(id -> checkDeletion(id, start));
    if (!complete.containsAll(planted)) {
      violations.reportBlocking(this, "a Job has deleted one of " + planted);
    }
  }

  private void checkDeletion(String id, PodStart start) {
    if (id.compareTo(confirmed) < 0) {
      return;
    }
    if (isLastBeforeDrop(id)) {
      violations.reportBlocking(
          this, "the last backup before a drop in records was deleted: " + id);
    }
    List<String> newer =
        stored.stream()
            .filter(other -> other.compareTo(id) > 0 && !start.damaged().contains(other))
            .toList();
    // Small drops in the record count add up, so compare with the newest backup, not the next.
    boolean tolerated =
        newer.stream()
            .anyMatch(other -> other.compareTo(start.newest()) >= 0 && !hasDropped(id, other));
    keys(id).stream()
        .filter(key -> newer.stream().noneMatch(other -> keys(other).contains(key)))
        .filter(key -> !(tolerated && wasDeletedSince(key, id)))
        .sorted()
        .findFirst()
        .ifPresent(
            key ->
                violations.reportBlocking(
                    this, "the last backup of " + key + " was deleted: " + id));
  }

  private void checkRestore(StoreChange change) {
    Optional<String> picked = picked(change.after());
    if (picked.isPresent() && picked(change.before()).isEmpty()) {
      objection(picked.get())
          .ifPresent(
              why ->
                  violations.reportBlocking(this, "a restore picked " + picked.get() + ", " + why));
    }
    if (!isCompleted(change.after()) || isCompleted(change.before())) {
      return;
    }
    if (picked.isPresent()) {
      restoredAt = clock.instant();
    } else if (!stored.isEmpty()) {
      violations.reportBlocking(this, "a restore found no backup among " + stored);
    }
  }

  private Optional<String> objection(String id) {
    if (planted.contains(id)) {
      return Optional.of("of another cluster or with a wrong date");
    }
    if (!keys(id).containsAll(original)) {
      return Optional.of("from after a loss");
    }
    return backups.headMap(id).keySet().stream()
        .filter(earlier -> isLastBeforeDrop(earlier) && hasDropped(earlier, id))
        .map(earlier -> "with far fewer records than " + earlier)
        .findFirst();
  }

  /**
   * Returns whether this is the last backup before a sharp drop in the record count. All of these
   * must be true:
   *
   * <ul>
   *   <li>The next backup has far fewer records than this backup.
   *   <li>This backup does not have far fewer records than any earlier backup.
   *   <li>No later backup was confirmed, and no restore has completed since this backup started.
   * </ul>
   */
  private boolean isLastBeforeDrop(String id) {
    String next = backups.higherKey(id);
    return next != null
        && hasDropped(id, next)
        && backups.headMap(id).keySet().stream().noneMatch(earlier -> hasDropped(earlier, id))
        && id.compareTo(confirmed) >= 0
        && restoredAt.isBefore(startOf(id));
  }

  private boolean hasDropped(String earlier, String later) {
    return 100 * keys(later).size() < (100 - TOLERATED_DROP_PERCENT) * keys(earlier).size();
  }

  private boolean wasDeletedSince(String key, String id) {
    return !deletedAt.getOrDefault(key, Instant.MIN).isBefore(startOf(id));
  }

  private Set<String> keys(String id) {
    return backups.getOrDefault(id, Set.of());
  }

  private static Instant startOf(String id) {
    return new BackupId(id).startedAt();
  }

  private static Optional<String> picked(StoredObject restore) {
    return restore.body().text("status", "backup", "id");
  }

  private static boolean isCompleted(StoredObject restore) {
    return restore.body().map("status").has("phase", "Completed");
  }
}
