package io.acko.adapters.aerospike.info;

import com.aerospike.client.cluster.Connection;
import io.acko.domain.aerospike.info.InfoRequest;
import io.acko.domain.aerospike.info.InfoResponses;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.SocketException;

/** A connection to one Aerospike node. All its requests share one deadline. */
final class InfoConnection implements Closeable {
  private final Connection connection;
  private final DeadlineInputStream input;

  private InfoConnection(Connection connection, Deadline deadline) {
    this.connection = connection;
    this.input = new DeadlineInputStream(connection, deadline);
  }

  static InfoConnection open(InetSocketAddress address, Deadline deadline) throws IOException {
    return new InfoConnection(new Connection(address, deadline.millisLeft()), deadline);
  }

  /**
   * Connects to a second port after the first port has failed. Connecting may take only half of the
   * remaining time. If the second port is blocked, the caller then still has time to report the
   * first error.
   */
  static InfoConnection openFallback(InetSocketAddress address, Deadline deadline)
      throws IOException {
    return new InfoConnection(
        new Connection(address, Math.ceilDiv(deadline.millisLeft(), 2)), deadline);
  }

  /** Sends a request, without retries, and reads the responses. */
  InfoResponses send(InfoRequest request) throws IOException {
    String body = request.body();
    if (body.isEmpty()) {
      return request.read("");
    }
    byte[] frame = InfoFrame.of(body);
    try {
      connection.write(frame, frame.length);
      return request.read(InfoFrame.read(input));
    } catch (EOFException | SocketException closed) {
      throw input.hasReceived ? closed : new ConnectionClosedException(closed);
    }
  }

  @Override
  public void close() {
    connection.close();
  }

  /** Limits each read to the remaining time, so that a slow sender cannot extend the deadline. */
  private static final class DeadlineInputStream extends InputStream {
    private final Connection connection;
    private final Deadline deadline;
    private boolean hasReceived;

    DeadlineInputStream(Connection connection, Deadline deadline) {
      this.connection = connection;
      this.deadline = deadline;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      connection.setTimeout(deadline.millisLeft());
      int count = connection.read(into, offset, length);
      hasReceived |= count > 0;
      return count;
    }
  }
}
