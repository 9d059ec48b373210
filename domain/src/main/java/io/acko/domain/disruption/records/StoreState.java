package io.acko.domain.disruption.records;

/** What one observation shows about a recorded store. */
public enum StoreState {
  /** Its server is not known to have stopped. */
  CURRENT,

  /**
   * Its server has stopped or restarted. The records are still there, but writes may be missing.
   */
  BEHIND,

  /**
   * Its server has stopped, and the next server may not find the records. The cluster still waits
   * for such a store, but the status already counts it when it reports a loss.
   */
  UNKNOWN,

  /** No server will read its records again. */
  GONE
}
