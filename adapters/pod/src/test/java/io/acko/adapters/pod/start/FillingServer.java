package io.acko.adapters.pod.start;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/** Stands in for a server on the loopback that receives migrations until {@link #fill}. */
final class FillingServer implements AutoCloseable {
  private static final String SET_MINIMUM = "set-config:context=service;min-cluster-size=";

  private final ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final AtomicInteger readings = new AtomicInteger();
  private final Semaphore newReadings = new Semaphore(0);
  private volatile int minimum;
  private volatile boolean isFilled;

  FillingServer(int minimum) throws IOException {
    this.minimum = minimum;
    Thread.startVirtualThread(this::accept);
  }

  int port() {
    return socket.getLocalPort();
  }

  int minimum() {
    return minimum;
  }

  void fill() {
    isFilled = true;
  }

  /** Waits until the server has been asked this often whether it is stable. */
  void awaitReadings(int count) throws InterruptedException {
    newReadings.acquire(count);
  }

  private String respond(String command) {
    if (command.equals("cluster-stable:ignore-migrations=false")) {
      newReadings.release();
      // The second reading looks stable, as a server does just after a change of the cluster.
      return readings.incrementAndGet() == 2 || isFilled ? "A" : "ERROR::unstable-cluster";
    }
    if (command.startsWith(SET_MINIMUM)) {
      minimum = Integer.parseInt(command.substring(SET_MINIMUM.length()));
      return "ok";
    }
    return command.equals("get-config:context=service")
        ? "migrate-threads=1;min-cluster-size=" + minimum
        : "ERROR:4:unrecognized command";
  }

  private void accept() {
    try {
      while (true) {
        Socket client = socket.accept();
        Thread.startVirtualThread(() -> serve(client));
      }
    } catch (IOException _) {
      // The test has ended.
    }
  }

  private void serve(Socket client) {
    try (client) {
      DataInputStream in = new DataInputStream(client.getInputStream());
      while (true) {
        String command = new String(in.readNBytes((int) in.readLong()), ISO_8859_1).strip();
        byte[] body = (command + "\t" + respond(command) + "\n").getBytes(ISO_8859_1);
        ByteBuffer message = ByteBuffer.allocate(Long.BYTES + body.length);
        client
            .getOutputStream()
            .write(message.putLong(0x0201L << 48 | body.length).put(body).array());
      }
    } catch (IOException _) {
      // The client has disconnected.
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
