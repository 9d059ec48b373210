package io.acko.domain.backup;

import io.acko.domain.plan.Requeue;
import java.util.List;

/**
 * The result of planning one reconcile of a backup, restore or schedule.
 *
 * @param writes the writes, in order. A write runs only if all earlier writes have succeeded
 */
public record BackupPlan(List<BackupWrite> writes, Requeue requeue) {

  public BackupPlan {
    writes = List.copyOf(writes);
  }
}
