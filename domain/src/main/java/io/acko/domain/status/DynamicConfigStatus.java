package io.acko.domain.status;

import io.acko.domain.json.ApiEnum;
import java.util.Optional;

/** The state of a dynamic configuration change on one pod. The names come from the Go operator. */
public enum DynamicConfigStatus implements ApiEnum {
  /** The Aerospike node has reported the new values and has not restarted since. */
  APPLIED,
  /** The change is being applied to this pod and others. */
  PENDING,
  /** The Aerospike node rejected the change, so it is rolled back on all nodes. */
  FAILED;

  public static Optional<DynamicConfigStatus> of(String text) {
    return ApiEnum.parse(values(), text);
  }
}
