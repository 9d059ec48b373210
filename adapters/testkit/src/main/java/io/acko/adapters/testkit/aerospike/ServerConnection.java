package io.acko.adapters.testkit.aerospike;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.util.function.Supplier;

/** Serves one client connection until either side closes it. */
final class ServerConnection implements Runnable, Closeable {

  private static final byte[] NOT_A_FRAME =
      "HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n".getBytes(ISO_8859_1);

  private final Socket socket;
  private final InfoResponder answers;
  private final Supplier<ServerBehaviour> behaviour;
  private final ConnectionCounters traffic;

  ServerConnection(
      Socket socket,
      InfoResponder answers,
      Supplier<ServerBehaviour> behaviour,
      ConnectionCounters traffic) {
    this.socket = socket;
    this.answers = answers;
    this.behaviour = behaviour;
    this.traffic = traffic;
  }

  @Override
  public void run() {
    try (socket) {
      socket.setTcpNoDelay(true);
      DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      boolean open = true;
      while (open) {
        open = serve(in, socket.getOutputStream());
      }
    } catch (IOException _) {
      // The client disconnected or the server was closed.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Handles one request, and returns whether the connection stays open. */
  private boolean serve(DataInputStream in, OutputStream out)
      throws IOException, InterruptedException {
    InfoFrame frame = InfoFrame.read(in);
    if (!frame.isSupported()) {
      close();
      return false;
    }
    if (frame.isTooLong()) {
      return false;
    }
    byte[] body = new byte[(int) frame.length()];
    in.readFully(body);
    traffic.requestReceived();
    return reply(body, out);
  }

  private boolean reply(byte[] body, OutputStream out) throws IOException, InterruptedException {
    switch (behaviour.get()) {
      case ServerBehaviour.Normal() -> write(body, answers, out);
      case ServerBehaviour.Mute() -> {}
      case ServerBehaviour.Slow(var delay) -> {
        Thread.sleep(delay);
        write(body, command -> answers.answerLate(command, delay), out);
      }
      case ServerBehaviour.Failing(var answer) -> write(body, _ -> answer, out);
      case ServerBehaviour.Garbage() -> {
        out.write(NOT_A_FRAME);
        out.flush();
        return false;
      }
      case ServerBehaviour.Refusing() -> {
        close();
        return false;
      }
    }
    return true;
  }

  private void write(byte[] body, InfoResponder answers, OutputStream out) throws IOException {
    String response = InfoResponseBody.respond(new String(body, ISO_8859_1), answers);
    InfoFrame.write(out, response.getBytes(ISO_8859_1));
  }

  /**
   * Resets the connection, as a killed process does. The serving thread may close it concurrently.
   */
  @Override
  public void close() throws IOException {
    try (socket) {
      socket.setSoLinger(true, 0);
    } catch (SocketException closed) {
      if (!socket.isClosed()) {
        throw closed;
      }
    }
  }
}
