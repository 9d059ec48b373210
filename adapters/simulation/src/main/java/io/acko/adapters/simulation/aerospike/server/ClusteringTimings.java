package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.engine.RandomStream;

/**
 * Clustering delays in milliseconds, as measured on server 8.1.2.
 *
 * @param measured false to make all delays zero
 */
public record ClusteringTimings(boolean measured) {
  /** The upper limit of {@link #quantum}. */
  private static final long LONGEST_QUANTUM = 5_000;

  /** The length of {@link #orphanTimeout}, as a multiple of the quantum. */
  private static final int GIVING_UP = 5;

  private static final long DEFAULT_INTERVAL = 150;

  /** Returns a random delay in the range, or zero if delays are disabled. */
  long between(RandomStream random, int least, int most) {
    int drawn = least + random.nextInt(most - least + 1);
    return measured ? drawn : 0;
  }

  /** Time from process start until the ports open, including the cold start. */
  long opening(RandomStream random, int records) {
    return between(random, 130, 170) + (measured ? records / 33 : 0);
  }

  /**
   * Time between two membership decisions of the principal, which is the cluster's leading node.
   */
  long quantum(Server server) {
    long whole = expiry(server) + 2 * slack(server);
    return measured ? Math.min(LONGEST_QUANTUM, whole) : 0;
  }

  /** The heartbeat timeout. */
  long expiry(Server server) {
    long whole = server.heartbeat("interval") * server.heartbeat("timeout");
    return measured ? whole : 0;
  }

  /** One heartbeat interval plus the maximum fabric latency. */
  private long slack(Server server) {
    return measured ? server.heartbeat("interval") + server.fabricLatency() : 0;
  }

  /** Time from discovering a node to reclustering. */
  long afterArrival(Server server) {
    return 2 * slack(server) + quantum(server) / 2;
  }

  /** Time from a node's last heartbeat to reclustering. */
  long afterDeparture(Server server) {
    return Math.min(quantum(server), expiry(server) + 2 * slack(server) + quantum(server) / 4);
  }

  /**
   * Random extra delay after a node loss. A heartbeat interval below the default shortens it.
   *
   * @param led whether the lost node was the principal
   */
  long extraLossDelay(RandomStream random, Server lost, boolean led) {
    long drawn = led ? between(random, 250, 1_050) : between(random, 90, 420);
    return drawn * Math.min(DEFAULT_INTERVAL, lost.heartbeat("interval")) / DEFAULT_INTERVAL;
  }

  /**
   * How long an orphan (a node without a cluster) still reports its last cluster. This applies even
   * if delays are disabled.
   */
  long orphanTimeout(Server server) {
    long expiry = server.heartbeat("interval") * server.heartbeat("timeout");
    return GIVING_UP
        * Math.min(
            LONGEST_QUANTUM, expiry + 2 * (server.heartbeat("interval") + server.fabricLatency()));
  }
}
