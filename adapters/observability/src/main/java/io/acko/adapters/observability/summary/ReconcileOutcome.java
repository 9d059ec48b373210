package io.acko.adapters.observability.summary;

import java.util.Locale;

/** What a pass came to, as the log and the metrics name it. */
public enum ReconcileOutcome {
  /** There was nothing to write. */
  NOOP,
  /** Something was written. */
  CHANGED,
  /** Something else was faster, or this process does not lead any more. */
  CONFLICT,
  /** It failed. */
  FAILED;

  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
