package io.acko.bootstrap.lifecycle;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.Executor;

/**
 * Runs each request of an HTTP server on a virtual thread. When too many requests are running, the
 * executor interrupts the oldest request, which closes its connection. If it refused new requests
 * instead, slow clients could lock out the kubelet and the API server.
 */
public final class HttpExchangeExecutor implements Executor {
  private static final int MAX_RUNNING = 256;

  private final SequencedSet<Thread> running = new LinkedHashSet<>();

  @Override
  public synchronized void execute(Runnable exchange) {
    if (running.size() >= MAX_RUNNING) {
      running.removeFirst().interrupt();
    }
    running.add(Thread.startVirtualThread(() -> run(exchange)));
  }

  private void run(Runnable exchange) {
    try {
      exchange.run();
    } finally {
      synchronized (this) {
        running.remove(Thread.currentThread());
      }
    }
  }
}
