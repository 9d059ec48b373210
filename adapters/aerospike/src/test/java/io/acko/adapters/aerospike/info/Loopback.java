package io.acko.adapters.aerospike.info;

import io.acko.domain.observation.AerospikeEndpoint;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;

/** Allocates unique loopback addresses, so that every node can use port 3000. */
final class Loopback {
  private static final AtomicInteger NEXT = new AtomicInteger(1);

  /** Depends on the process ID, so that parallel builds do not collide. */
  private static final long BLOCK = 8 + ProcessHandle.current().pid() % 90;

  private Loopback() {}

  static InetSocketAddress next() {
    int number = NEXT.getAndIncrement();
    String host = "127.%d.%d.%d".formatted(BLOCK, 10 + number / 250, 1 + number % 250);
    return new InetSocketAddress(host, 3000);
  }

  static AerospikeEndpoint closedPort() {
    return new AerospikeEndpoint("pod-missing", "127." + BLOCK + ".9.9", 3000);
  }
}
