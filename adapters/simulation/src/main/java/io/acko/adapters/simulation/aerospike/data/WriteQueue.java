package io.acko.adapters.simulation.aerospike.data;

import java.util.ArrayList;
import java.util.List;

/**
 * The blocks that wait for the disk of one namespace on one node. Only migrations fill the queue,
 * and only after {@link #slowDown}.
 *
 * <p>A thread at the default speed brings {@link #BLOCKS_PER_THREAD} a second, and four times that
 * without its sleep (measured on 8.1.2).
 */
public final class WriteQueue {
  /** With more blocks than this, clients get {@code DeviceOverload} by default. */
  public static final int LIMIT = 8;

  /** 4 MB a second, as with records of 500 bytes. */
  private static final double BLOCKS_PER_THREAD = 0.5;

  private static final double RECORD_MICROS = 130;
  private static final double RECORD_MICROS_WITHOUT_SLEEP = RECORD_MICROS / 4;
  private static final double MILLIS = 1_000;

  /** The sender of each partition that is arriving. */
  private final List<NodeNamespace> senders = new ArrayList<>();

  private double diskBlocksPerSecond = Double.POSITIVE_INFINITY;
  private double inflow;
  private double blocks;
  private double peak;
  private long updatedAt;

  /** Lets the disk keep up with only this many threads at the default speed. */
  public void slowDown(double threads, long now) {
    diskBlocksPerSecond = threads * BLOCKS_PER_THREAD;
    updatedAt = now;
  }

  /** Returns the present length. A new sleep of a sender counts from this call on. */
  public long blocks(long now) {
    if (Double.isFinite(diskBlocksPerSecond)) {
      blocks = Math.max(0, blocks + (inflow - diskBlocksPerSecond) * (now - updatedAt) / MILLIS);
      peak = Math.max(peak, blocks);
      inflow = senders.stream().mapToDouble(WriteQueue::blocksPerSecond).sum();
      updatedAt = now;
    }
    return (long) blocks;
  }

  /** Returns the greatest length so far. */
  public long peak() {
    return (long) peak;
  }

  void begin(NodeNamespace sender, long now) {
    senders.add(sender);
    blocks(now);
  }

  void end(NodeNamespace sender, long now) {
    senders.remove(sender);
    blocks(now);
  }

  private static double blocksPerSecond(NodeNamespace sender) {
    long sleep = sender.node().setting(sender.namespace(), "migrate-sleep");
    return BLOCKS_PER_THREAD
        * RECORD_MICROS
        / (sleep == 0 ? RECORD_MICROS_WITHOUT_SLEEP : RECORD_MICROS + sleep);
  }

  /** A new cluster ends all migrations of the old one. */
  void endAll() {
    senders.clear();
  }
}
