package io.acko.domain.spec;

import java.util.Arrays;
import java.util.Optional;

/** What an on-demand operation does to its pods. The names are ACKO's. */
public enum OperationKind {
  POD_RESTART("PodRestart"),
  /** Community Edition has no warm restart, so this also recreates the pods. */
  WARM_RESTART("WarmRestart");

  private final String text;

  OperationKind(String text) {
    this.text = text;
  }

  /** The value in the API. */
  public String text() {
    return text;
  }

  /** The kind with this API value, if there is one. */
  public static Optional<OperationKind> of(String text) {
    return Arrays.stream(values()).filter(kind -> kind.text.equals(text)).findFirst();
  }
}
