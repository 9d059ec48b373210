package io.acko.domain.failure;

import io.acko.domain.api.PublicApi;
import io.acko.domain.json.ApiEnum;

/** Why a reconcile failed, as shown in conditions, events and metrics. */
@PublicApi
public enum FailureReason implements ApiEnum {
  INVALID_SPEC("InvalidSpec", FailureKind.PERMANENT),
  REJECTED_BY_API_SERVER("RejectedByAPIServer", FailureKind.PERMANENT),
  REJECTED_BY_AEROSPIKE("RejectedByAerospike", FailureKind.PERMANENT),
  IPV4_NOT_CONFIGURED("IPv4NotConfigured", FailureKind.TRANSIENT),
  OBJECT_INVALID("ObjectInvalid", FailureKind.TRANSIENT),
  CONFLICTING_OWNER("ConflictingOwner", FailureKind.TRANSIENT),
  FORBIDDEN("Forbidden", FailureKind.TRANSIENT),
  UNAUTHORIZED("Unauthorized", FailureKind.TRANSIENT),
  QUOTA_EXCEEDED("QuotaExceeded", FailureKind.TRANSIENT),
  QUOTA_REQUIRES_RESOURCES("QuotaRequiresResources", FailureKind.TRANSIENT),
  LIMIT_RANGE_VIOLATED("LimitRangeViolated", FailureKind.TRANSIENT),
  POD_SECURITY_VIOLATED("PodSecurityViolated", FailureKind.TRANSIENT),
  REFERENCE_NOT_FOUND("ReferenceNotFound", FailureKind.TRANSIENT),
  VOLUME_NOT_EXPANDABLE("VolumeNotExpandable", FailureKind.TRANSIENT),
  SERVICE_RANGE_FULL("ServiceRangeFull", FailureKind.TRANSIENT),
  REQUEST_TOO_LARGE("RequestTooLarge", FailureKind.TRANSIENT),
  UNRECOGNIZED_REJECTION("UnrecognizedRejection", FailureKind.TRANSIENT),
  THROTTLED("Throttled", FailureKind.TRANSIENT),
  NOT_FOUND("NotFound", FailureKind.TRANSIENT),
  WEBHOOK_DENIED("WebhookDenied", FailureKind.TRANSIENT),
  WEBHOOK_UNAVAILABLE("WebhookUnavailable", FailureKind.TRANSIENT),
  API_SERVER_ERROR("ApiServerError", FailureKind.TRANSIENT),
  TIMEOUT("Timeout", FailureKind.TRANSIENT),
  UNREACHABLE("Unreachable", FailureKind.TRANSIENT),
  AEROSPIKE_UNREACHABLE("AerospikeUnreachable", FailureKind.TRANSIENT),
  IMAGE_PULL_FAILED("ImagePullFailed", FailureKind.TRANSIENT),
  OOM_KILLED("OOMKilled", FailureKind.TRANSIENT),
  MOUNT_FAILED("MountFailed", FailureKind.TRANSIENT),
  CONTAINER_CRASHED("ContainerCrashed", FailureKind.TRANSIENT),
  POD_NOT_STARTED("PodNotStarted", FailureKind.TRANSIENT),
  POD_NOT_CREATED("PodNotCreated", FailureKind.TRANSIENT),
  NO_IPV4_ADDRESS("NoIPv4Address", FailureKind.TRANSIENT),
  STORE_ACCESS_DENIED("StoreAccessDenied", FailureKind.TRANSIENT),
  BUCKET_NOT_FOUND("BucketNotFound", FailureKind.TRANSIENT),
  BACKUP_NOT_FOUND("BackupNotFound", FailureKind.TRANSIENT),
  BACKUP_DAMAGED("BackupDamaged", FailureKind.TRANSIENT),
  /**
   * A name from a backup or from a server is unsafe, because it would change the meaning of a
   * command or a path.
   */
  INVALID_NAME("InvalidName", FailureKind.PERMANENT),
  NAMESPACE_NOT_FOUND("NamespaceNotFound", FailureKind.TRANSIENT),
  /**
   * A restore found records in its namespace, and {@code spec.existingRecords} does not allow that.
   * The failure is permanent, because the user would not expect a refused restore to start when the
   * namespace becomes empty later.
   */
  NAMESPACE_NOT_EMPTY("NamespaceNotEmpty", FailureKind.PERMANENT),
  NAMESPACE_TOO_SMALL("NamespaceTooSmall", FailureKind.TRANSIENT),
  CLUSTER_DELETED("ClusterDeleted", FailureKind.PERMANENT),
  /** A backup or restore resource was copied or has lost its status, so it may have run before. */
  ALREADY_ACCEPTED("AlreadyAccepted", FailureKind.PERMANENT),
  STORE_CREDENTIALS_MISSING("StoreCredentialsMissing", FailureKind.TRANSIENT),
  STORE_UNAVAILABLE("StoreUnavailable", FailureKind.TRANSIENT),
  CLUSTER_CHANGED("ClusterChanged", FailureKind.TRANSIENT),
  JOB_FAILED("JobFailed", FailureKind.TRANSIENT),
  UNEXPECTED("Unexpected", FailureKind.TRANSIENT);

  private final String text;
  private final FailureKind kind;

  FailureReason(String text, FailureKind kind) {
    this.text = text;
    this.kind = kind;
  }

  /** Returns the name used in the Kubernetes API. */
  @Override
  public String text() {
    return text;
  }

  /** Returns whether failures with this reason are permanent or transient. */
  public FailureKind kind() {
    return kind;
  }

  /** Returns whether a pod has failed, as opposed to a request or the validation. */
  public boolean concernsPod() {
    return switch (this) {
      case REJECTED_BY_AEROSPIKE,
          IMAGE_PULL_FAILED,
          OOM_KILLED,
          MOUNT_FAILED,
          CONTAINER_CRASHED,
          POD_NOT_STARTED,
          POD_NOT_CREATED,
          NO_IPV4_ADDRESS ->
          true;
      default -> false;
    };
  }

  /** Parses a reason. Returns {@link #UNEXPECTED} for unknown text. */
  public static FailureReason of(String text) {
    return ApiEnum.parse(values(), text).orElse(UNEXPECTED);
  }
}
