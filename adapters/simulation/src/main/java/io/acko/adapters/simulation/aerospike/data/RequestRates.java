package io.acko.adapters.simulation.aerospike.data;

import java.util.TreeMap;

/**
 * Client request rates per statistics interval. As on 8.1.2, a rate is known after two intervals
 * with traffic.
 */
public final class RequestRates {
  /** The request type. */
  public enum Kind {
    READ,
    WRITE
  }

  /** Request counts per interval. */
  private static final class Count {
    /** The number of the current interval. */
    private long tick = -1;

    /** The requests in the current interval. */
    private long now;

    /** The requests in the previous interval. */
    private long before;

    /** The number of intervals with at least one request. */
    private int busyTicks;

    void advance(long to) {
      if (to > tick) {
        before = to == tick + 1 ? now : 0;
        now = 0;
        tick = to;
      }
    }

    void add(long at) {
      advance(at);
      busyTicks += now == 0 ? 1 : 0;
      now++;
    }
  }

  private final TreeMap<Kind, Count> counts = new TreeMap<>();

  void served(Kind kind, long tick) {
    counts.computeIfAbsent(kind, _ -> new Count()).add(tick);
  }

  /** Returns whether a rate can be reported. */
  public boolean isKnown(Kind kind, long tick) {
    Count count = counts.get(kind);
    boolean running = count != null && count.tick == tick && count.now > 0;
    return count != null && count.busyTicks - (running ? 1 : 0) >= 2;
  }

  /** Returns the request count of the previous interval. */
  public long lastWhole(Kind kind, long tick) {
    Count count = counts.get(kind);
    if (count == null) {
      return 0;
    }
    count.advance(tick);
    return count.before;
  }
}
