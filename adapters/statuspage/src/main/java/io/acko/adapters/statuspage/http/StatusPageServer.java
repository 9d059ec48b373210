package io.acko.adapters.statuspage.http;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** Serves the status page on the loopback interface. */
public final class StatusPageServer implements AutoCloseable {
  private final int port;
  private final PageSource page;
  private @Nullable HttpServer server;

  /**
   * @param port 0 disables the page
   */
  public StatusPageServer(int port, PageSource page) {
    this.port = port;
    this.page = page;
  }

  /**
   * Starts listening, unless the page is disabled.
   *
   * @throws UncheckedIOException if the port is in use
   */
  public synchronized void start() {
    if (port != 0 && server == null) {
      listen(port);
    }
  }

  /** Starts listening and returns the port. Here, 0 selects any free port. */
  synchronized int listen(int requested) {
    try {
      HttpServer started =
          HttpServer.create(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), requested),
              0,
              "/",
              new PageHandler(page));
      started.setExecutor(Thread::startVirtualThread);
      started.start();
      server = started;
      return started.getAddress().getPort();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot listen on port " + requested + ": " + e, e);
    }
  }

  synchronized boolean isListening() {
    return server != null;
  }

  @Override
  public synchronized void close() {
    if (server != null) {
      server.stop(0);
      server = null;
    }
  }
}
