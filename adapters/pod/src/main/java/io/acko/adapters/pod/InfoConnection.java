package io.acko.adapters.pod;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.application.port.pod.PodNetwork;
import io.acko.domain.pod.InfoReply;
import io.acko.domain.pod.PortState;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * Speaks the info protocol on a socket. A message has a header of eight bytes: the version 2, the
 * type 1, and the length of the rest. A request is a line with the command. Its response is a line
 * with the command, a tab and the value.
 */
final class InfoConnection implements PodNetwork.Connection {
  /** Enough for the statistics of some thousand sets. A larger response ends the connection. */
  static final int MAX_RESPONSE_BYTES = 2 << 20;

  private static final int HEADER_BYTES = 8;
  private static final int LENGTH_BITS = 48;
  private static final long VERSION_AND_TYPE = 0x0201L << LENGTH_BITS;

  private final Socket socket;
  private final PortState state;

  // A timeout can come in the middle of a message, so the next call continues with these.
  private final ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
  private ByteBuffer body = ByteBuffer.allocate(0);
  private boolean responseIsDue;

  /** Takes over a socket, which is connected only if the state is {@code OPEN}. */
  InfoConnection(Socket socket, PortState state) {
    this.socket = socket;
    this.state = state;
  }

  @Override
  public PortState state() {
    return state;
  }

  @Override
  public InfoReply ask(String command, Duration within) {
    if (state != PortState.OPEN || socket.isClosed()) {
      return new InfoReply.Closed();
    }
    Deadline deadline = Deadline.after(within);
    try {
      // Requests must not pile up before a silent server: a write has no timeout.
      if (responseIsDue) {
        receive(deadline);
      }
      send(command);
      return replyTo(command, receive(deadline));
    } catch (SocketTimeoutException _) {
      return new InfoReply.Silence();
    } catch (IOException _) {
      close();
      return new InfoReply.Closed();
    }
  }

  private void send(String command) throws IOException {
    socket.getOutputStream().write(message(command));
    responseIsDue = true;
  }

  /** Returns the message that has this one line. */
  static byte[] message(String text) {
    byte[] line = (text + "\n").getBytes(UTF_8);
    ByteBuffer message = ByteBuffer.allocate(HEADER_BYTES + line.length);
    return message.putLong(VERSION_AND_TYPE | line.length).put(line).array();
  }

  private String receive(Deadline deadline) throws IOException {
    if (header.hasRemaining()) {
      fill(socket, header, deadline);
      // Any other version or type makes this number negative or huge.
      long length = header.getLong(0) ^ VERSION_AND_TYPE;
      if (length < 0 || length > MAX_RESPONSE_BYTES) {
        throw new ProtocolException("not an info response, or too long");
      }
      body = ByteBuffer.allocate((int) length);
    }
    fill(socket, body, deadline);
    String text = new String(body.array(), UTF_8);
    header.clear();
    body = ByteBuffer.allocate(0);
    responseIsDue = false;
    return text;
  }

  static void fill(Socket socket, ByteBuffer buffer, Deadline deadline) throws IOException {
    while (buffer.hasRemaining()) {
      socket.setSoTimeout(deadline.millisLeft());
      int count =
          socket
              .getInputStream()
              .read(buffer.array(), buffer.arrayOffset() + buffer.position(), buffer.remaining());
      if (count < 0) {
        throw new EOFException();
      }
      buffer.position(buffer.position() + count);
    }
  }

  /** A message that does not repeat the command is no response to it. */
  private static InfoReply replyTo(String command, String text) {
    String echo = command + "\t";
    int end = text.indexOf('\n', echo.length());
    return text.startsWith(echo) && end >= 0
        ? new InfoReply.Response(text.substring(echo.length(), end))
        : new InfoReply.Silence();
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException _) {
      // The descriptor is free all the same.
    }
  }
}
