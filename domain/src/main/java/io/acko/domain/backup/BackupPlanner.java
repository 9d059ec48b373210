package io.acko.domain.backup;

import io.acko.domain.admission.AdmissionOperation;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.AdmissionResult;
import io.acko.domain.admission.SpecValidator;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.BackupMetadata;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Plans the reconcile of a backup, restore or schedule. It is a pure function. */
public final class BackupPlanner {
  /** How long after its completion a resource is still checked for a Job that was not deleted. */
  private static final Duration CLEANUP_PERIOD = Duration.ofHours(1);

  /**
   * The maximum length of a Job name without its suffix. The whole name must fit into a label
   * value, which has at most 63 characters.
   */
  private static final int JOB_NAME_PREFIX = 54;

  private final CircuitBreakerConfig config;
  private final String operatorImage;

  /**
   * @param operatorImage the operator's own image, which the Jobs also run
   */
  public BackupPlanner(CircuitBreakerConfig config, String operatorImage) {
    this.config = config;
    this.operatorImage = operatorImage;
  }

  /**
   * Returns the Job name for a resource. All its attempts use the same name, so that two of its
   * Jobs can never exist together.
   */
  public static String jobName(BackupMetadata owner) {
    String name = owner.name().replace('.', '-');
    return name.substring(0, Math.min(name.length(), JOB_NAME_PREFIX))
        + "-"
        + JsonDigest.of(owner.uid().text()).substring(0, 8);
  }

  /** Returns whether a resource needs no reconcile, so that nothing else has to be read. */
  public static boolean isSettled(BackupResource resource, Instant now) {
    return resource.metadata().deleting()
        || transferStatus(resource)
            .filter(status -> status.observedGeneration() == resource.metadata().generation())
            .flatMap(BackupStatus::completionTime)
            .filter(time -> now.isAfter(time.plus(CLEANUP_PERIOD)))
            .isPresent();
  }

  /** Returns whether the plan may depend on the state of the Aerospike nodes. */
  public static boolean needsNodes(BackupResource resource) {
    boolean backingUp =
        resource instanceof BackupResource.Backup && resource.attempts().activeJob().isPresent();
    return !backingUp
        && transferStatus(resource).filter(one -> one.phase() != BackupPhase.COMPLETED).isPresent();
  }

  /** Returns the writes and the time of the next reconcile. */
  public BackupPlan plan(BackupObservation observed) {
    JobAttemptPolicy job = new JobAttemptPolicy(observed, config, operatorImage);
    return switch (observed.resource()) {
      case BackupResource.Backup backup -> new BackupPolicy(backup, observed, job).plan();
      case BackupResource.Restore restore -> new RestorePolicy(restore, observed, job).plan();
      case BackupResource.Schedule schedule -> new SchedulePolicy(schedule, observed, job).plan();
    };
  }

  /**
   * Runs the same validation rules as the admission webhook, so that an invalid resource is refused
   * even if the webhook is not installed.
   */
  static Optional<Failure> validate(BackupObservation observed) {
    BackupKey key = observed.resource().metadata().key();
    JsonObject metadata =
        JsonObject.ofTexts(Map.of("name", key.name(), "namespace", key.namespace()));
    JsonObject spec =
        switch (observed.resource()) {
          case BackupResource.Backup backup -> backup.spec().document();
          case BackupResource.Restore restore -> restore.spec().document();
          case BackupResource.Schedule schedule -> schedule.spec().document();
        };
    AdmissionRequest request =
        AdmissionRequest.of(
                AdmissionOperation.CREATE,
                ValidatedResourceKind.of(key.kind()),
                Optional.empty(),
                JsonObject.of("metadata", metadata).with("spec", spec))
            .withCronError(observed.cron().apply(observed.now()).unknownReason());
    return SpecValidator.validate(request) instanceof AdmissionResult.Denied denied
        ? Optional.of(new Failure.InvalidSpec(denied.findings()))
        : Optional.empty();
  }

  /** Returns the status of a backup or restore; empty for a schedule. */
  static Optional<BackupStatus> transferStatus(BackupResource resource) {
    return switch (resource) {
      case BackupResource.Backup backup -> Optional.of(backup.status());
      case BackupResource.Restore restore -> Optional.of(restore.status());
      case BackupResource.Schedule _ -> Optional.empty();
    };
  }
}
