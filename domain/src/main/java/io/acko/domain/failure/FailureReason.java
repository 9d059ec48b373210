package io.acko.domain.failure;

import io.acko.domain.api.Provisional;
import io.acko.domain.api.PublicApi;
import io.acko.domain.json.ApiEnum;
import java.util.Optional;

/**
 * Why a reconcile failed, as shown in conditions, events and metrics. The advice in the status, the
 * entry of {@code acko explain} and the row in the reference all derive from a constant.
 *
 * <p>The arguments of each constant are its name in the API, its kind, what has failed, what it
 * means, and what the user should do. If that advice is to inspect a pod, its command and the
 * {@link #clusterAdvice} follow.
 */
@PublicApi
public enum FailureReason implements ApiEnum {
  INVALID_SPEC(
      "InvalidSpec",
      FailureKind.PERMANENT,
      Subject.RECONCILE,
      "the spec fails validation, so only a change of the spec can help",
      "correct the spec; the operator then retries immediately"),
  REJECTED_BY_API_SERVER(
      "RejectedByAPIServer",
      FailureKind.PERMANENT,
      Subject.RECONCILE,
      "the API server rejects a value that comes from the spec, such as port 70000 for a sidecar",
      "correct or revert the part of the spec that sets the rejected field"),
  REJECTED_BY_AEROSPIKE(
      "RejectedByAerospike",
      FailureKind.PERMANENT,
      Subject.POD,
      "the Aerospike server rejects its configuration, at startup or in a dynamic update; the message quotes the server",
      "correct the setting that the server's error refers to"),
  IPV4_NOT_CONFIGURED(
      "IPv4NotConfigured",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "the Kubernetes cluster rejects an IPv4 Service, but Aerospike Community Edition requires IPv4",
      "use an IPv4 or dual-stack Kubernetes cluster"),
  OBJECT_INVALID(
      "ObjectInvalid",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "the API server rejects an object as invalid, and something other than the spec may have set the rejected field",
      "find out whether a LimitRange, a mutating webhook, an admission policy or the spec sets the rejected field, and correct it there"),
  CONFLICTING_OWNER(
      "ConflictingOwner",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "a required object or field belongs to another owner or field manager",
      "find out what manages the object in the message, and delete that object only if nothing uses it"),
  FORBIDDEN(
      "Forbidden",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "the operator lacks an RBAC permission that it needs",
      "grant the RBAC permission that the message names; acko rbac prints the operator's roles"),
  UNAUTHORIZED(
      "Unauthorized",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "the API server rejected the operator's credentials",
      "check the operator's ServiceAccount token or kubeconfig"),
  QUOTA_EXCEEDED(
      "QuotaExceeded",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "the request exceeds the namespace's ResourceQuota",
      "raise the namespace's ResourceQuota or request fewer resources"),
  QUOTA_REQUIRES_RESOURCES(
      "QuotaRequiresResources",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "a ResourceQuota requires requests or limits that a container does not have",
      "set the requests or limits that the message names on those containers, or add a LimitRange that has defaults for them"),
  LIMIT_RANGE_VIOLATED(
      "LimitRangeViolated",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "a container, a pod or a PVC is outside the bounds of a LimitRange",
      "choose requests, limits and volume sizes that the namespace's LimitRange allows, or change the LimitRange"),
  POD_SECURITY_VIOLATED(
      "PodSecurityViolated",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "a pod does not meet the Pod Security level of its Kubernetes namespace",
      "change the pod settings that the message names, or ask for another Pod Security level in the namespace's label pod-security.kubernetes.io/enforce"),
  REFERENCE_NOT_FOUND(
      "ReferenceNotFound",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "a pod names a ServiceAccount, a PriorityClass or a RuntimeClass that does not exist",
      "create the ServiceAccount, PriorityClass or RuntimeClass that the message names, or correct its name in the spec"),
  VOLUME_NOT_EXPANDABLE(
      "VolumeNotExpandable",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "a PVC cannot grow, because it has no StorageClass that allows volume expansion",
      "set allowVolumeExpansion to true on the PVC's StorageClass if its driver can expand volumes, or revert the size in the spec"),
  SERVICE_RANGE_FULL(
      "ServiceRangeFull",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "the Kubernetes cluster has no free node port or IP address for a Service",
      "delete unused Services, or ask the Kubernetes administrator for a larger range of node ports or Service addresses"),
  REQUEST_TOO_LARGE(
      "RequestTooLarge",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "an object is larger than the API server or etcd accepts",
      "make the spec smaller, for example by moving long values into a ConfigMap"),
  UNRECOGNIZED_REJECTION(
      "UnrecognizedRejection",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "a request was rejected for a cause that the operator does not recognize",
      "read the API server's answer in the message; the operator does not recognize its cause"),
  THROTTLED(
      "Throttled",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "the API server is rate-limiting the operator (HTTP 429)",
      "find out what overloads the API server"),
  NOT_FOUND(
      "NotFound",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "an object that the cluster needs does not exist",
      "create the missing object that the message names, often a Secret, a ConfigMap or a template"),
  WEBHOOK_DENIED(
      "WebhookDenied",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "an admission policy of the Kubernetes cluster denied a write",
      "meet the requirement in the message, or ask the owner of that webhook or admission policy for an exception"),
  WEBHOOK_UNAVAILABLE(
      "WebhookUnavailable",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "an admission webhook did not respond",
      "restore the admission webhook that the message names"),
  API_SERVER_ERROR(
      "ApiServerError",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "the API server returned an internal error",
      "read the API server's answer in the message, and its log if the answer names no cause"),
  TIMEOUT(
      "Timeout",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "the API server did not respond in time",
      "check the health of the API server and the network path to it"),
  UNREACHABLE(
      "Unreachable",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "the API server is unreachable",
      "check the health of the API server and the network path to it"),

  IMAGE_PULL_FAILED(
      "ImagePullFailed",
      FailureKind.TRANSIENT,
      Subject.POD,
      "the image of a container cannot be pulled",
      "check the image name and imagePullSecrets, and read the registry's response in the pod's events",
      AdviceCommand.DESCRIBE_POD,
      /* clusterAdvice= */ Advice.of("check the image name and imagePullSecrets")),
  OOM_KILLED(
      "OOMKilled",
      FailureKind.TRANSIENT,
      Subject.POD,
      "a container was killed because it ran out of memory",
      "raise the memory limit of the container"),
  MOUNT_FAILED(
      "MountFailed",
      FailureKind.TRANSIENT,
      Subject.POD,
      "a volume of a pod cannot be mounted",
      "check the pod's PVCs, Secrets and ConfigMaps, and find the volume in the pod's events",
      AdviceCommand.DESCRIBE_POD,
      /* clusterAdvice= */ Advice.of(
              "create the Secret or ConfigMap if one is missing, and otherwise correct the spec")
          .or(LastResort.SKIP_PREFLIGHT)),
  CONTAINER_CRASHED(
      "ContainerCrashed",
      FailureKind.TRANSIENT,
      Subject.POD,
      "a container keeps terminating, and the spec alone does not explain why",
      "read the container's log",
      AdviceCommand.PREVIOUS_LOG,
      /* clusterAdvice= */ Advice.of("remove the cause that the message names, or correct the spec")
          .or(LastResort.SKIP_PREFLIGHT)),
  POD_NOT_STARTED(
      "PodNotStarted",
      FailureKind.TRANSIENT,
      Subject.POD,
      "a pod cannot be scheduled, or a container cannot be created",
      "read the details in the pod's events",
      AdviceCommand.DESCRIBE_POD,
      /* clusterAdvice= */ Advice.of(
              "create the Secret or ConfigMap if one is missing, and otherwise correct the spec")
          .or(LastResort.SKIP_PREFLIGHT)),
  POD_NOT_CREATED(
      "PodNotCreated",
      FailureKind.TRANSIENT,
      Subject.POD,
      "the API server rejects a pod or its PVC, for example because of a ResourceQuota, Pod Security, a webhook or a missing ServiceAccount",
      "read the API server's answer in the message, and remove the cause that it names; the StatefulSet controller retries within 17 minutes"),
  NO_IPV4_ADDRESS(
      "NoIPv4Address",
      FailureKind.TRANSIENT,
      Subject.POD,
      "a pod has only an IPv6 address, but Aerospike Community Edition requires IPv4",
      "use an IPv4 or dual-stack Kubernetes cluster"),
  STORE_ACCESS_DENIED(
      "StoreAccessDenied",
      FailureKind.TRANSIENT,
      Subject.BACKUP,
      "the backup store rejects the credentials, or the Job is not allowed to access the volume",
      "correct the credentials, the bucket's permissions or the ownership of the volume (spec.job.securityContext)"),
  BUCKET_NOT_FOUND(
      "BucketNotFound",
      FailureKind.TRANSIENT,
      Subject.BACKUP,
      "the bucket does not exist at that endpoint or in that region",
      "create the bucket, or check its name, the region and the endpoint"),
  BACKUP_NOT_FOUND(
      "BackupNotFound",
      FailureKind.TRANSIENT,
      Subject.BACKUP,
      "the store has no complete backup at that location",
      "check the location of the backup; a complete backup has a manifest.json"),
  BACKUP_DAMAGED(
      "BackupDamaged",
      FailureKind.TRANSIENT,
      Subject.BACKUP,
      "a file of the backup is missing, is not listed in the manifest, or does not match its checksum; nothing was restored",
      "repair the file from a copy, or restore another backup by its ID, which acko backup list shows"),
  /** The backup tool absctl wrote some bins as nil, and another attempt would do the same. */
  BINS_MISSING(
      "BinsMissing",
      FailureKind.PERMANENT,
      Subject.BACKUP,
      "the backup lacks bins that absctl cannot read, such as objects that a client serialized; its files are kept, and are restored only if you select this backup",
      "rewrite those bins as plain blobs, or accept their loss with spec.retention.acceptMissingBins: true in each of the cluster's schedules for this destination"),
  /**
   * A name from a backup or from a server is unsafe, because it would change the meaning of a
   * command or a path.
   */
  INVALID_NAME(
      "InvalidName",
      FailureKind.PERMANENT,
      Subject.BACKUP,
      "a name in the backup's manifest or on a server is unsafe, because it would change the meaning of a command or a path; nothing was written",
      "if the name is in a manifest, check who can write to the store, and restore another backup. Otherwise move the records to a namespace with an ordinary name"),
  NAMESPACE_NOT_FOUND(
      "NamespaceNotFound",
      FailureKind.TRANSIENT,
      Subject.BACKUP,
      "the backup contains a namespace that the cluster does not have; nothing was written",
      "add the namespace to the cluster's spec.aerospikeConfig"),
  /**
   * A restore found records in its namespace, and {@code spec.existingRecords} does not allow that.
   * The failure is permanent, because the user would not expect a refused restore to start when the
   * namespace becomes empty later.
   */
  NAMESPACE_NOT_EMPTY(
      "NamespaceNotEmpty",
      FailureKind.PERMANENT,
      Subject.BACKUP,
      "a namespace already has records, so the restore has not written any",
      "set spec.existingRecords (--existing-records) to Keep to restore only the missing records, or to Overwrite to replace existing records with their versions from the backup"),
  NAMESPACE_TOO_SMALL(
      "NamespaceTooSmall",
      FailureKind.TRANSIENT,
      Subject.BACKUP,
      "a namespace would reach stop-writes with the records of the backup",
      "add pods or storage to the cluster"),
  CLUSTER_DELETED(
      "ClusterDeleted",
      FailureKind.PERMANENT,
      Subject.BACKUP,
      "the cluster was deleted before its backup or restore had completed",
      "delete this resource, or retry it if it is meant for the new cluster of that name"),
  /** A backup or restore resource was copied or has lost its status, so it may have run before. */
  ALREADY_ACCEPTED(
      "AlreadyAccepted",
      FailureKind.PERMANENT,
      Subject.BACKUP,
      "a backup or restore was copied without its status, for example by Velero, and does not run again",
      "delete this resource; any files that it wrote stay in the store"),
  STORE_CREDENTIALS_MISSING(
      "StoreCredentialsMissing",
      FailureKind.TRANSIENT,
      Subject.BACKUP,
      "the Job got no credentials for the backup store",
      "set credentialsSecretName to a Secret with the keys, or spec.job.serviceAccountName for workload identity"),
  STORE_UNAVAILABLE(
      "StoreUnavailable",
      FailureKind.TRANSIENT,
      Subject.BACKUP,
      "the backup store is unreachable, is full or returns an error",
      "check the endpoint, the network policies and the free space"),
  CLUSTER_CHANGED(
      "ClusterChanged",
      FailureKind.TRANSIENT,
      Subject.BACKUP,
      "an Aerospike node left or joined during a backup, so the attempt was discarded",
      "if this repeats, find out why Aerospike nodes leave the cluster"),
  JOB_FAILED(
      "JobFailed",
      FailureKind.TRANSIENT,
      Subject.BACKUP,
      "the Job of a backup, restore or schedule failed, was deleted or exceeded its deadline",
      "read the Job's log with kubectl logs --all-containers"),
  UNEXPECTED(
      "Unexpected",
      FailureKind.TRANSIENT,
      Subject.RECONCILE,
      "the operator hit an internal error",
      "check the operator log, and report the error as a bug");

  /** What has failed. */
  private enum Subject {
    /** The validation, a request to the API server, or the operator itself. */
    RECONCILE,
    /** A pod, or the Aerospike server in it. */
    POD,
    /** The work of a backup or a restore. */
    BACKUP
  }

  private final String text;
  private final FailureKind kind;
  private final Subject subject;
  private final String meaning;
  private final String advice;
  private final Optional<AdviceCommand> command;

  // Advice copies its list.
  @SuppressWarnings("ImmutableEnumChecker")
  private final Advice clusterAdvice;

  FailureReason(String text, FailureKind kind, Subject subject, String meaning, String advice) {
    this(text, kind, subject, meaning, advice, Optional.empty(), Advice.of(advice));
  }

  FailureReason(
      String text,
      FailureKind kind,
      Subject subject,
      String meaning,
      String advice,
      AdviceCommand command,
      Advice clusterAdvice) {
    this(text, kind, subject, meaning, advice, Optional.of(command), clusterAdvice);
  }

  FailureReason(
      String text,
      FailureKind kind,
      Subject subject,
      String meaning,
      String advice,
      Optional<AdviceCommand> command,
      Advice clusterAdvice) {
    this.text = text;
    this.kind = kind;
    this.subject = subject;
    this.meaning = meaning;
    this.advice = advice;
    this.command = command;
    this.clusterAdvice = clusterAdvice;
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
    return subject == Subject.POD;
  }

  /** Returns whether only a backup or a restore can fail for this reason. */
  public boolean concernsBackup() {
    return subject == Subject.BACKUP;
  }

  /** Returns the general explanation, as a clause without a full stop. */
  public String meaning() {
    return meaning;
  }

  /**
   * Returns what the user can do, as a clause without a full stop. For a rejected request, the
   * advice is the same whether the operator or a Kubernetes controller sent the request.
   */
  public String advice() {
    return advice;
  }

  /** Returns the command that performs the {@link #advice} for a pod, if there is one. */
  @Provisional
  public Optional<AdviceCommand> command() {
    return command;
  }

  /**
   * Returns the advice for a failed reconcile of a cluster, which is normally {@link #advice}. A
   * pod failure, such as an image that cannot be pulled, comes from the preflight pod that tested
   * the change. That pod is deleted when the breaker opens, so this advice never asks the user to
   * inspect it.
   */
  @Provisional
  public Advice clusterAdvice() {
    return clusterAdvice;
  }

  /** Parses a reason. Returns {@link #UNEXPECTED} for unknown text. */
  public static FailureReason of(String text) {
    return ApiEnum.parse(values(), text).orElse(UNEXPECTED);
  }
}
