package io.acko.domain.status;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.spec.OperationKind;
import java.util.Optional;

/** Why the operator restarts a pod. All names but the last four come from the Go operator. */
public enum RestartReason implements ApiEnum {
  IMAGE_CHANGED,
  CONFIG_CHANGED,
  POD_SPEC_CHANGED,
  MANUAL_RESTART,
  WARM_RESTART,
  /** The pod's Kubernetes node is listed in {@code spec.k8sNodeBlockList}. */
  NODE_BLOCKED,
  /** The pod cannot be scheduled, because no Kubernetes node can access its local volume. */
  NODE_GONE,
  /** The pod is replaced because its Kubernetes node is down. */
  NODE_LOST,
  /** The cluster has recovered without the pod's server, which still runs with its old records. */
  SERVER_OUTDATED;

  public static Optional<RestartReason> of(String text) {
    return ApiEnum.parse(values(), text);
  }

  /** The reason of the restarts that an on-demand operation causes. */
  public static RestartReason of(OperationKind kind) {
    return switch (kind) {
      case POD_RESTART -> MANUAL_RESTART;
      case WARM_RESTART -> WARM_RESTART;
    };
  }
}
