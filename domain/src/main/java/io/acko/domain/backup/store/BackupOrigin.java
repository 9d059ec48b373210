package io.acko.domain.backup.store;

import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the operator knew of a cluster when its backup started.
 *
 * <p>{@link BackupHistory} compares these values between backups, to detect that the cluster was
 * recreated or has lost records.
 *
 * @param noLossSince the time since which the cluster has reported no loss of records. Each loss
 *     changes this time
 * @param maxDropPercent the largest tolerated drop in a namespace's record count, in percent. With
 *     33, a namespace that had 100 records in an earlier backup must still have at least 67, unless
 *     records were due to expire
 * @param caches the namespaces whose number of records may drop without limit, and which may lack
 *     bins
 * @param acceptsMissingBins whether the user accepts a backup that lacks bins
 */
public record BackupOrigin(
    Uid clusterUid,
    Instant noLossSince,
    int maxDropPercent,
    List<String> caches,
    boolean acceptsMissingBins) {

  public BackupOrigin {
    caches = List.copyOf(caches);
  }

  /** Returns whether a backup lacks bins whose loss the user has not accepted. */
  public boolean lacksBins(BackupData data) {
    return !acceptsMissingBins
        && data.namespaces().stream()
            .anyMatch(one -> one.missingBins() > 0 && !caches.contains(one.name()));
  }

  /** Compares each namespace of an earlier backup, except the caches, with a later backup. */
  Stream<RecordComparison> compare(BackupData earlier, BackupData later) {
    return earlier.namespaces().stream()
        .filter(one -> !caches.contains(one.name()))
        .map(one -> new RecordComparison(one, later, maxDropPercent));
  }
}
