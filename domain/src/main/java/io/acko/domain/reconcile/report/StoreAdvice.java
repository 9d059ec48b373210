package io.acko.domain.reconcile.report;

import io.acko.domain.failure.FailureReason;
import io.acko.domain.spec.BackupDestination;
import java.util.Optional;

/** The advice for a failed backup, restore or retention. It depends on the kind of the store. */
final class StoreAdvice {
  private StoreAdvice() {}

  /** Returns what to do, as a clause. The advice is general if the store is unknown. */
  static String of(FailureReason reason, Optional<BackupDestination> store) {
    return store.map(one -> of(reason, one)).orElse(reason.advice());
  }

  private static String of(FailureReason reason, BackupDestination store) {
    return switch (reason) {
      case STORE_ACCESS_DENIED -> accessDenied(store);
      case STORE_UNAVAILABLE ->
          store instanceof BackupDestination.Pvc pvc
              ? "check the volume of PVC " + pvc.claimName() + " and its free space"
              : reason.advice();
      case BUCKET_NOT_FOUND ->
          store instanceof BackupDestination.Azure azure
              ? "create the container " + azure.container() + ", or check its name and the endpoint"
              : reason.advice();
      default -> reason.advice();
    };
  }

  private static String accessDenied(BackupDestination store) {
    return switch (store) {
      case BackupDestination.S3 s3
          when s3.endpoint().filter(BackupDestination.S3::isOfGoogle).isPresent() ->
          "use another store, and copy your backups there: " + BackupDestination.S3.GOOGLE_REJECTS;
      case BackupDestination.S3 s3 ->
          "correct the credentials %s, or check that they may access the bucket %s at %s"
              .formatted(
                  s3.credentialsSecretName()
                      .map("in Secret "::concat)
                      .orElse("of the Job's service account"),
                  s3.bucket(),
                  s3.endpoint().orElse("AWS"));
      case BackupDestination.Azure azure ->
          "correct the credentials in Secret %s, or check that they may access the container %s at %s"
              .formatted(azure.credentialsSecretName(), azure.container(), azure.endpoint());
      case BackupDestination.Pvc pvc ->
          "correct the ownership of the files on PVC %s, or set spec.job.securityContext to their owner"
              .formatted(pvc.claimName());
    };
  }
}
