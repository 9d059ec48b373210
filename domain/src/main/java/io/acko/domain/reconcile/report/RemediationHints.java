package io.acko.domain.reconcile.report;

import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.RejectionAdvice;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.Reason;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Builds the message of an open circuit breaker, with a remedy for each failure reason. */
public final class RemediationHints {
  private RemediationHints() {}

  /** Returns the message for an open circuit breaker: cause, remedy and how to retry. */
  static String breakerOpen(
      String failure, FailureReason reason, Instant nextTrial, ClusterKey key) {
    return failure
        + ". "
        + forCluster(reason)
        + " Retries are suspended until "
        + nextTrial.truncatedTo(ChronoUnit.SECONDS)
        + "; to retry now, run: "
        + forceCommand(key);
  }

  static String breakerOpen(BreakerOpenState open, ClusterKey key) {
    return breakerOpen(open.message(), open.reason(), open.nextTrial(), key);
  }

  /**
   * Returns the remedy as a clause, which starts in lower case and has no final period. The action
   * of a problem has this form.
   */
  static String action(BreakerOpenState open) {
    return clause(forCluster(open.reason()));
  }

  /**
   * Returns the action for the last failure; empty if failures of several reasons are being
   * retried.
   */
  static Optional<String> action(CircuitBreaker breaker) {
    return lastReason(breaker).map(reason -> clause(forCluster(reason)));
  }

  /**
   * Returns the reason of the last failure; empty if failures of several reasons are being retried.
   */
  public static Optional<FailureReason> lastReason(CircuitBreaker breaker) {
    if (breaker.state() instanceof BreakerClosedState closed
        && closed.reportedReasons().size() == 1) {
      return Optional.of(closed.reportedReasons().getFirst());
    }
    return breaker.opening().map(BreakerOpenState::reason);
  }

  /** Returns {@link #forReason} in the form of a clause. */
  public static String action(FailureReason reason) {
    return clause(forReason(reason));
  }

  private static String clause(String remedy) {
    return Character.toLowerCase(remedy.charAt(0)) + remedy.substring(1, remedy.length() - 1);
  }

  private static String sentence(String clause) {
    return Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + ".";
  }

  /**
   * Returns what the user can do about a failed reconcile of a cluster. If the reason is a pod
   * failure, such as an image that cannot be pulled, it comes from the preflight pod that tested
   * the change. That pod is deleted when the breaker opens, so the advice must not ask the user to
   * inspect it.
   */
  public static String forCluster(FailureReason reason) {
    return switch (reason) {
      case IMAGE_PULL_FAILED -> "Check the image name and imagePullSecrets.";
      case MOUNT_FAILED, CONTAINER_CRASHED, POD_NOT_STARTED ->
          "Correct the spec, or set spec.lifecycle.preflight to false if a database pod would not fail this way.";
      default -> forReason(reason);
    };
  }

  /** Returns what the user can do about a failure. */
  public static String forReason(FailureReason reason) {
    return switch (reason) {
      case INVALID_SPEC -> "Correct the spec; the operator then retries immediately.";
      case REJECTED_BY_API_SERVER,
          OBJECT_INVALID,
          CONFLICTING_OWNER,
          FORBIDDEN,
          UNAUTHORIZED,
          QUOTA_EXCEEDED,
          QUOTA_REQUIRES_RESOURCES,
          LIMIT_RANGE_VIOLATED,
          POD_SECURITY_VIOLATED,
          REFERENCE_NOT_FOUND,
          VOLUME_NOT_EXPANDABLE,
          SERVICE_RANGE_FULL,
          REQUEST_TOO_LARGE,
          UNRECOGNIZED_REJECTION,
          THROTTLED,
          NOT_FOUND,
          WEBHOOK_DENIED,
          WEBHOOK_UNAVAILABLE,
          API_SERVER_ERROR,
          TIMEOUT,
          UNREACHABLE,
          IPV4_NOT_CONFIGURED ->
          sentence(RejectionAdvice.of(reason).orElseThrow());
      case REJECTED_BY_AEROSPIKE,
          IMAGE_PULL_FAILED,
          OOM_KILLED,
          MOUNT_FAILED,
          CONTAINER_CRASHED,
          POD_NOT_STARTED,
          POD_NOT_CREATED ->
          sentence(Reason.of(reason.text()).orElseThrow().action());
      case NO_IPV4_ADDRESS -> "Use an IPv4 or dual-stack Kubernetes cluster.";
      case AEROSPIKE_UNREACHABLE -> "Check the logs of the Aerospike pods.";
      case STORE_ACCESS_DENIED ->
          "Correct the credentials, the bucket's permissions or the ownership of the volume.";
      case BUCKET_NOT_FOUND -> "Create the bucket, or check its name, the region and the endpoint.";
      case BACKUP_NOT_FOUND -> "Check the location of the backup.";
      case INVALID_NAME ->
          "If the name is in a manifest, check who can write to the store, and restore another backup. Otherwise move the records to a namespace with an ordinary name.";
      case BACKUP_DAMAGED ->
          "Repair the file from a copy, or restore another backup by its ID, which acko backup list shows.";
      case NAMESPACE_NOT_FOUND -> "Add the namespace to the cluster's spec.aerospikeConfig.";
      case NAMESPACE_NOT_EMPTY ->
          "Set spec.existingRecords (--existing-records) to Keep to restore only the missing records, or to Overwrite to replace existing records with their versions from the backup.";
      case NAMESPACE_TOO_SMALL -> "Add pods or storage to the cluster.";
      case CLUSTER_DELETED ->
          "Delete this resource, or retry it if it is meant for the new cluster of that name.";
      case ALREADY_ACCEPTED -> "Delete this resource; any files that it wrote stay in the store.";
      case STORE_CREDENTIALS_MISSING ->
          "Set credentialsSecretName to a Secret with the keys, or spec.job.serviceAccountName for workload identity.";
      case STORE_UNAVAILABLE -> "Check the endpoint, the network policies and the free space.";
      case CLUSTER_CHANGED -> "If this repeats, find out why Aerospike nodes leave the cluster.";
      case JOB_FAILED -> "Read the Job's log with kubectl logs --all-containers.";
      case UNEXPECTED -> "Check the operator log.";
    };
  }

  /** Returns the command that forces a reconcile. */
  private static String forceCommand(ClusterKey key) {
    return "kubectl annotate asc "
        + key.name()
        + " -n "
        + key.namespace()
        + " "
        + ForceRetryAnnotation.ANNOTATION
        + "=true";
  }
}
