package io.acko.domain.failure;

import java.util.Optional;

/**
 * What the user can do about a request that the API server has rejected. The advice is the same
 * whether the operator or a Kubernetes controller sent the request.
 */
public final class RejectionAdvice {
  private RejectionAdvice() {}

  /** Returns the advice as a clause; empty if the reason does not concern a request. */
  public static Optional<String> of(FailureReason reason) {
    return Optional.ofNullable(
        switch (reason) {
          case REJECTED_BY_API_SERVER ->
              "correct or revert the part of the spec that sets the rejected field";
          case OBJECT_INVALID ->
              "find out whether a LimitRange, a mutating webhook, an admission policy or the spec sets the rejected field, and correct it there";
          case CONFLICTING_OWNER ->
              "find out what manages the object in the message, and delete that object only if nothing uses it";
          case FORBIDDEN ->
              "grant the RBAC permission that the message names; acko rbac prints the operator's roles";
          case UNAUTHORIZED -> "check the operator's ServiceAccount token or kubeconfig";
          case QUOTA_EXCEEDED -> "raise the namespace's ResourceQuota or request fewer resources";
          case QUOTA_REQUIRES_RESOURCES ->
              "set the requests or limits that the message names on those containers, or add a LimitRange that has defaults for them";
          case LIMIT_RANGE_VIOLATED ->
              "choose requests, limits and volume sizes that the namespace's LimitRange allows, or change the LimitRange";
          case POD_SECURITY_VIOLATED ->
              "change the pod settings that the message names, or ask for another Pod Security level in the namespace's label pod-security.kubernetes.io/enforce";
          case REFERENCE_NOT_FOUND ->
              "create the ServiceAccount, PriorityClass or RuntimeClass that the message names, or correct its name in the spec";
          case VOLUME_NOT_EXPANDABLE ->
              "set allowVolumeExpansion to true on the PVC's StorageClass if its driver can expand volumes, or revert the size in the spec";
          case SERVICE_RANGE_FULL ->
              "delete unused Services, or ask the Kubernetes administrator for a larger range of node ports or Service addresses";
          case REQUEST_TOO_LARGE ->
              "make the spec smaller, for example by moving long values into a ConfigMap";
          case THROTTLED -> "find out what overloads the API server";
          case NOT_FOUND -> "create the missing object that the message names";
          case WEBHOOK_DENIED ->
              "meet the requirement in the message, or ask the owner of that webhook or admission policy for an exception";
          case WEBHOOK_UNAVAILABLE -> "restore the admission webhook that the message names";
          case API_SERVER_ERROR ->
              "read the API server's answer in the message, and its log if the answer names no cause";
          case TIMEOUT, UNREACHABLE ->
              "check the health of the API server and the network path to it";
          case IPV4_NOT_CONFIGURED -> "use an IPv4 or dual-stack Kubernetes cluster";
          case UNRECOGNIZED_REJECTION ->
              "read the API server's answer in the message; the operator does not recognize its cause";
          default -> null;
        });
  }
}
