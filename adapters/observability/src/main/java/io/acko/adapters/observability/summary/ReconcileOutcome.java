package io.acko.adapters.observability.summary;

import java.util.Locale;

/** The outcome of a reconcile in logs, metrics and traces. */
public enum ReconcileOutcome {
  /** Nothing needed to be written. */
  NOOP,
  /** At least one write succeeded. */
  CHANGED,
  /** A write conflicted, or this replica lost leadership. */
  CONFLICT,
  /** The spec is invalid, or a read or write failed. */
  FAILED;

  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
