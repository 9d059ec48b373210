package io.acko.adapters.aerospike.info;

import com.aerospike.client.AerospikeException;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Queries Aerospike nodes in parallel under one deadline, with a thread and a connection for each.
 */
final class ParallelInfoExecutor {

  /** The requests to send to one node. */
  interface NodeQuery<T> {
    T ask(InfoConnection server) throws Exception;
  }

  private ParallelInfoExecutor() {}

  /** Returns one reading per pod. Never throws. */
  static <T> SortedMap<String, Reading<T>> query(
      List<AerospikeEndpoint> nodes, Duration timeout, NodeQuery<T> query) {
    Deadline deadline = Deadline.in(timeout);
    SortedMap<String, Reading<T>> readings = new TreeMap<>();
    // Not try-with-resources, because close() would wait for a stuck thread.
    ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    try {
      List<Callable<T>> tasks = new ArrayList<>();
      nodes.forEach(node -> tasks.add(() -> query(node, deadline, query)));
      List<Future<T>> responses =
          executor.invokeAll(tasks, deadline.nanosLeft(), TimeUnit.NANOSECONDS);
      for (int i = 0; i < nodes.size(); i++) {
        readings.put(nodes.get(i).pod(), reading(responses.get(i), timeout));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      String why = AerospikeFailureMapper.why(e, timeout);
      nodes.forEach(node -> readings.put(node.pod(), new Reading.Unknown<>(why)));
    } finally {
      executor.shutdownNow();
    }
    return readings;
  }

  private static <T> T query(AerospikeEndpoint node, Deadline deadline, NodeQuery<T> query)
      throws Exception {
    InetSocketAddress address = new InetSocketAddress(node.host(), node.port());
    try (InfoConnection server = InfoConnection.open(address, deadline)) {
      return query.ask(server);
    } catch (ConnectionClosedException closed) {
      requireListener(address, deadline);
      // The server closed the connection without a response, for example because it has reached its
      // connection limit (proto-fd-max). Try the admin port, if there is one. The service port
      // comes first, because only a response there shows that the node serves clients.
      InetSocketAddress admin =
          new InetSocketAddress(node.host(), node.adminPort().orElseThrow(() -> closed));
      try (InfoConnection server = InfoConnection.openFallback(admin, deadline)) {
        return query.ask(server);
      } catch (AerospikeException.Connection unreachable) {
        closed.addSuppressed(unreachable);
        throw closed;
      }
    }
  }

  /**
   * Throws if the server no longer listens. While the kernel ends a killed server, it still accepts
   * connections for that server, and then resets them. Only a second connection distinguishes this
   * from a running server that closes connections.
   */
  private static void requireListener(InetSocketAddress address, Deadline deadline)
      throws IOException {
    InfoConnection.open(address, deadline).close();
  }

  private static <T> Reading<T> reading(Future<T> response, Duration timeout)
      throws InterruptedException {
    try {
      return new Reading.Known<>(response.get());
    } catch (ExecutionException | CancellationException e) {
      return new Reading.Unknown<>(AerospikeFailureMapper.why(e, timeout));
    }
  }
}
