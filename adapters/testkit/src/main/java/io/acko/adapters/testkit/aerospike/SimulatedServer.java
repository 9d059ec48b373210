package io.acko.adapters.testkit.aerospike;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A TCP server that speaks the Aerospike info protocol, with one virtual thread per connection. */
public final class SimulatedServer implements AutoCloseable {

  private static final int BACKLOG = 128;

  private final InetSocketAddress address;
  private final InfoResponder answers;
  private final ConnectionCounters traffic;
  private final Set<ServerConnection> connections = ConcurrentHashMap.newKeySet();
  private volatile ServerBehaviour behaviour = new ServerBehaviour.Normal();
  private @Nullable ServerSocket listener;
  private @Nullable Thread acceptor;
  private boolean closed;

  private SimulatedServer(
      InetSocketAddress address, InfoResponder answers, ConnectionCounters traffic) {
    this.address = address;
    this.answers = answers;
    this.traffic = traffic;
  }

  /**
   * Starts listening.
   *
   * @throws IOException if the address cannot be bound
   */
  public static SimulatedServer start(InetSocketAddress address, InfoResponder answers)
      throws IOException {
    return start(address, answers, new ConnectionCounters());
  }

  /** Starts listening, and counts connections and requests in {@code traffic}. */
  public static SimulatedServer start(
      InetSocketAddress address, InfoResponder answers, ConnectionCounters traffic)
      throws IOException {
    SimulatedServer server = new SimulatedServer(address, answers, traffic);
    server.listen();
    return server;
  }

  public InetSocketAddress address() {
    return address;
  }

  public ConnectionCounters traffic() {
    return traffic;
  }

  public ServerBehaviour behaviour() {
    return behaviour;
  }

  /**
   * Changes the behaviour for subsequent requests.
   *
   * @throws IOException if the port cannot be reopened
   */
  public synchronized void behave(ServerBehaviour next) throws IOException {
    behaviour = next;
    if (next instanceof ServerBehaviour.Refusing) {
      stopListening();
    } else if (listener == null && !closed) {
      listen();
    }
  }

  @Override
  public synchronized void close() throws IOException {
    closed = true;
    stopListening();
  }

  private synchronized void listen() throws IOException {
    ServerSocket socket = new ServerSocket();
    try {
      socket.setReuseAddress(true);
      socket.bind(address, BACKLOG);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
    listener = socket;
    acceptor = Thread.ofVirtual().name("asd-" + address).start(() -> accept(socket));
  }

  private void accept(ServerSocket socket) {
    while (!socket.isClosed()) {
      try {
        serve(socket.accept());
      } catch (IOException _) {
        // The socket was closed, which ends the loop, or a client disconnected early.
      }
    }
  }

  private void serve(Socket socket) {
    ServerConnection connection = new ServerConnection(socket, answers, this::behaviour, traffic);
    traffic.connectionOpened();
    connections.add(connection);
    Thread.ofVirtual()
        .start(
            () -> {
              try {
                connection.run();
              } finally {
                connections.remove(connection);
                traffic.connectionClosed();
              }
            });
  }

  private void stopListening() throws IOException {
    if (listener != null) {
      listener.close();
      listener = null;
      awaitAcceptor();
    }
    for (ServerConnection connection : connections) {
      connection.close();
    }
  }

  /**
   * Waits for the accepting thread to end. The kernel keeps accepting connections until the last
   * accept call has returned.
   */
  private void awaitAcceptor() {
    try {
      if (acceptor != null) {
        acceptor.join();
        acceptor = null;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
