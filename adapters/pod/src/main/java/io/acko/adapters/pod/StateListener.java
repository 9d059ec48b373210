package io.acko.adapters.pod;

import io.acko.domain.observation.AgentState;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Supplier;

/**
 * Responds to the info command {@link AgentState#COMMAND}, once on each connection, and closes the
 * connection after anything else. One thread serves all callers, so they cannot use up the memory
 * that the agent shares with the server.
 */
public final class StateListener implements AutoCloseable {
  /** The longest time for which one caller can delay the next. */
  private static final Duration REQUEST_TIMEOUT = Duration.ofMillis(250);

  private static final byte[] REQUEST = InfoConnection.message(AgentState.COMMAND);

  private final ServerSocket socket;
  private final Supplier<AgentState> state;

  private StateListener(ServerSocket socket, Supplier<AgentState> state) {
    this.socket = socket;
    this.state = state;
  }

  /**
   * Opens the port.
   *
   * @throws IOException if another program has it
   */
  public static StateListener open(InetSocketAddress address, Supplier<AgentState> state)
      throws IOException {
    ServerSocket socket = new ServerSocket();
    try {
      // The next process of the agent takes over the port at once.
      socket.setReuseAddress(true);
      socket.bind(address);
    } catch (IOException failure) {
      socket.close();
      throw failure;
    }
    return new StateListener(socket, state);
  }

  public int port() {
    return socket.getLocalPort();
  }

  /** Serves callers until the listener is closed, or can accept no connection. */
  public void serve() throws IOException {
    try {
      while (true) {
        respond(socket.accept());
      }
    } catch (IOException failure) {
      if (!socket.isClosed()) {
        throw failure;
      }
    }
  }

  private void respond(Socket caller) {
    try (caller) {
      ByteBuffer request = ByteBuffer.allocate(REQUEST.length);
      InfoConnection.fill(caller, request, Deadline.after(REQUEST_TIMEOUT));
      if (Arrays.equals(request.array(), REQUEST)) {
        // The response fits into the socket's buffer, so the write cannot block.
        caller
            .getOutputStream()
            .write(InfoConnection.message(AgentState.COMMAND + "\t" + state.get().response()));
      }
    } catch (IOException _) {
      // The caller has left, or was too slow.
    }
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException _) {
      // The port is free at the latest when the process ends.
    }
  }
}
