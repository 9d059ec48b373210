package io.acko.domain.spec;

import io.acko.domain.json.ApiEnum;
import java.util.Optional;

/** What an on-demand operation does to its pods. The names are the Go operator's. */
public enum OperationKind implements ApiEnum {
  POD_RESTART,
  /** Community Edition has no warm restart, so this also recreates the pods. */
  WARM_RESTART;

  /** The kind with this API value, if there is one. */
  public static Optional<OperationKind> of(String text) {
    return ApiEnum.parse(values(), text);
  }
}
