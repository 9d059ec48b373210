package io.acko.domain.capacity;

/** Everything that makes a server evict records or stop serving as it fills (server 8.1.2). */
public enum Limit {
  EVICT_USED("evict-used-pct", Outcome.EVICTS),
  EVICT_INDEXES("evict-indexes-memory-pct", Outcome.EVICTS),
  /** A server that starts repeats the last eviction, also on records that were written later. */
  EVICTION_CUTOFF("smd_evict_void_time", Outcome.EVICTS),
  USED("stop-writes-used-pct", Outcome.STOPS_WRITES),
  AVAILABLE("stop-writes-avail-pct", Outcome.STOPS_WRITES),
  /** Only the blocks that are reserved for defragmentation are left. */
  FREE_BLOCKS("free_wblocks", Outcome.STOPS_WRITES),
  INDEXES("indexes-memory-budget", Outcome.STOPS_WRITES),
  SET_RECORDS("stop-writes-count", Outcome.STOPS_WRITES),
  SET_BYTES("stop-writes-size", Outcome.STOPS_WRITES),
  SYSTEM_MEMORY("stop-writes-sys-memory-pct", Outcome.STOPS_WRITES),
  /** The kernel kills the server. */
  POD_MEMORY("resources.limits.memory", Outcome.STOPS_WRITES);

  /** What happens at a limit. */
  public enum Outcome {
    /** All nodes delete records that have a TTL. */
    EVICTS,
    /** The node no longer accepts writes. */
    STOPS_WRITES
  }

  private final String setting;
  private final Outcome outcome;

  Limit(String setting, Outcome outcome) {
    this.setting = setting;
    this.outcome = outcome;
  }

  /** Returns the name of the parameter, statistic or field. */
  public String setting() {
    return setting;
  }

  public Outcome outcome() {
    return outcome;
  }
}
