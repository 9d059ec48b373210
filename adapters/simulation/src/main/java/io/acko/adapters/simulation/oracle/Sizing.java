package io.acko.adapters.simulation.oracle;

import java.util.Map;
import java.util.TreeMap;

/** The capacity settings of a cluster with one Aerospike namespace. A limit of 0 is disabled. */
public record Sizing(Map<Setting, Long> values) {
  /** A number in the spec. */
  public enum Setting {
    PODS,
    REPLICAS,
    STORAGE_BYTES,
    INDEX_BUDGET_BYTES,
    STOP_WRITES_PERCENT,
    /** The value of {@code stop-writes-avail-pct}. */
    AVAILABLE_PERCENT,
    EVICT_PERCENT,
    EVICT_INDEXES_PERCENT
  }

  public long get(Setting setting) {
    return values.getOrDefault(setting, 0L);
  }

  public Sizing with(Setting setting, long value) {
    Map<Setting, Long> changed = new TreeMap<>(values);
    changed.put(setting, value);
    return new Sizing(changed);
  }

  public int pods() {
    return (int) get(Setting.PODS);
  }

  public int replicas() {
    return (int) get(Setting.REPLICAS);
  }
}
