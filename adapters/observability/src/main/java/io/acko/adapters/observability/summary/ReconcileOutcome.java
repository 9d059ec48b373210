package io.acko.adapters.observability.summary;

import java.util.Locale;

/** What a pass came to, as the log and the metrics name it. */
public enum ReconcileOutcome {
  /** There was nothing to write. */
  QUIET,
  /** Something was written. */
  WROTE,
  /** Something else was faster, or this process does not lead any more. */
  SUPERSEDED,
  /** It failed. */
  FAILED;

  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
