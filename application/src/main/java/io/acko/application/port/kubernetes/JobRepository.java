package io.acko.application.port.kubernetes;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedJob;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.Uid;

/** Reads and writes the Jobs of backups, restores and schedules. No method retries or throws. */
@Provisional
public interface JobRepository {

  /**
   * Reads a Job, and then the pods whose label {@code BackupJob.OWNER_UID_LABEL} has the value
   * {@code owner}. This read must not use a cache, because the operator starts the next Job if it
   * finds no Job and no pod.
   */
  Reading<ObservedJob> read(String namespace, String name, Uid owner);

  /** Creates a Job. Returns {@link StepOutcome.Conflict} if the name is taken. */
  StepOutcome create(JsonObject job);

  /** Deletes the Job with this UID and its pods, with foreground propagation. */
  StepOutcome delete(String namespace, String name, Uid job);
}
