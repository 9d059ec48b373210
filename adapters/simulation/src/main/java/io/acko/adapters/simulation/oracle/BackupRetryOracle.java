package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.backup.job.BackupJob;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.BackupScheduleSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks the retries of backups and restores:
 *
 * <ul>
 *   <li>A resource is reported as failed only when the documentation allows the retries to stop.
 *   <li>A failed resource starts no further Job.
 *   <li>A restore makes no circuit breaker trial once one of its pods has run the container that
 *       writes records.
 * </ul>
 */
public final class BackupRetryOracle implements Oracle {

  /** The maximum backoff, and time for the faults of the API server. */
  public static final Duration LONGEST_WAIT = Duration.ofMinutes(7);

  /** The age after which a restore with an open breaker may stop its trials. */
  private static final Duration RESTORE_TRIALS = Duration.ofMinutes(55);

  /** The number of consecutive failures that opens the circuit breaker. */
  private static final int THRESHOLD = 10;

  /** The failures that only a change of the spec, or a decision of the user, can end. */
  private static final Set<String> FINAL =
      Set.of("InvalidSpec", "NamespaceNotEmpty", "ClusterDeleted", "AlreadyAccepted");

  private final ObjectStore objects;
  private final InstantSource clock;
  private final OracleViolations violations;

  /** The UIDs of the restores that may have written records. */
  private final Set<String> writers = new TreeSet<>();

  /** When each resource that waits for a retry began to wait, by its UID. */
  private final Map<String, Instant> waitingSince = new TreeMap<>();

  public BackupRetryOracle(ObjectStore objects, InstantSource clock, OracleViolations violations) {
    this.objects = objects;
    this.clock = clock;
    this.violations = violations;
  }

  @Override
  public void changed(StoreChange change) {
    StoredObject after = change.after();
    if (change.isOf(Kinds.JOB_POD)) {
      if (status(after).list("initContainerStatuses").maps().stream()
          .anyMatch(one -> one.has("name", "restore"))) {
        after.label(BackupJob.OWNER_UID_LABEL).ifPresent(writers::add);
      }
    } else if (change.isOf(BackupKind.BACKUP.kind()) || change.isOf(BackupKind.RESTORE.kind())) {
      checkTransfer(change.before(), after);
    }
  }

  /** Reports a backup or restore that has waited for its retry longer than the maximum backoff. */
  public void checkNoRetryIsOverdue() {
    for (BackupKind kind : BackupKind.values()) {
      for (StoredObject one : objects.list(kind.kind())) {
        Instant since = waitingSince.get(one.uid().text());
        if (since != null && clock.instant().isAfter(since.plus(LONGEST_WAIT))) {
          violations.reportBlocking(this, "no retry since " + since + ": " + one.key());
        }
      }
    }
  }

  private void checkTransfer(StoredObject before, StoredObject after) {
    String uid = after.uid().text();
    if (!reason(after).equals("RetryPending")) {
      waitingSince.remove(uid);
    } else if (!reason(before).equals("RetryPending") || failures(before) != failures(after)) {
      waitingSince.put(uid, clock.instant());
    }
    if (isFailed(after) && !isFailed(before) && !mayStop(after)) {
      violations.reportNonBlocking(
          this, "called failed instead of being retried: " + after.key() + " " + reason(after));
    }
    boolean starts = status(after).has("activeJob") && !status(before).has("activeJob");
    if (starts && failures(after) > 0 && isFailed(before)) {
      violations.reportBlocking(this, "a failed resource runs again by itself: " + after.key());
    }
    if (starts && failures(after) >= THRESHOLD && writers.contains(uid)) {
      violations.reportBlocking(
          this, "a trial of a restore that has written records: " + after.key());
    }
  }

  /** Returns whether the operator may stop retrying this backup or restore. */
  private boolean mayStop(StoredObject transfer) {
    if (FINAL.contains(reason(transfer))) {
      return true;
    }
    boolean exhausted = failures(transfer) >= THRESHOLD;
    if (transfer.key().kind().equals(BackupKind.RESTORE.kind())) {
      boolean old = clock.instant().isAfter(created(transfer).plus(RESTORE_TRIALS));
      return hasSuccessor(transfer) || (exhausted && (old || status(transfer).has("clusterUID")));
    }
    return schedule(transfer).isPresent() ? hasSuccessor(transfer) : exhausted;
  }

  /**
   * Returns whether another resource of this kind was created at the same time or later. Both must
   * belong to the same schedule, or both to none.
   */
  private boolean hasSuccessor(StoredObject transfer) {
    return objects.list(transfer.key().kind()).stream()
        .filter(
            other ->
                !other.key().equals(transfer.key()) && schedule(other).equals(schedule(transfer)))
        .anyMatch(other -> !created(other).isBefore(created(transfer)));
  }

  private static Optional<String> schedule(StoredObject transfer) {
    return transfer.label(BackupScheduleSpec.LABEL);
  }

  private static Instant created(StoredObject transfer) {
    return Instant.parse(transfer.body().text("metadata", "creationTimestamp").orElseThrow());
  }

  private static boolean isFailed(StoredObject transfer) {
    return status(transfer).has("phase", "Failed");
  }

  private static int failures(StoredObject transfer) {
    return status(transfer).map("circuitBreaker").integer("consecutiveFailures").orElse(0);
  }

  private static String reason(StoredObject transfer) {
    return status(transfer).list("conditions").maps().stream()
        .filter(condition -> condition.has("type", "Ready"))
        .flatMap(condition -> condition.text("reason").stream())
        .findAny()
        .orElse("");
  }

  private static JsonObject status(StoredObject object) {
    return object.body().map("status");
  }
}
