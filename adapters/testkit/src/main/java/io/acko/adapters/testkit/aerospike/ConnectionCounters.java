package io.acko.adapters.testkit.aerospike;

import io.acko.adapters.simulation.aerospike.info.Connections;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the connections and info requests of one server. */
public final class ConnectionCounters implements Connections {

  private final AtomicLong opened = new AtomicLong();
  private final AtomicLong closed = new AtomicLong();
  private final AtomicLong requests = new AtomicLong();

  void connectionOpened() {
    opened.incrementAndGet();
  }

  void connectionClosed() {
    closed.incrementAndGet();
  }

  void requestReceived() {
    requests.incrementAndGet();
  }

  @Override
  public long opened() {
    return opened.get();
  }

  @Override
  public long closed() {
    return closed.get();
  }

  @Override
  public long open() {
    return opened() - closed();
  }

  /** Returns the number of fully read info requests, whether answered or not. */
  @Override
  public long requests() {
    return requests.get();
  }
}
