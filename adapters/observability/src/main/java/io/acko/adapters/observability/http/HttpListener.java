package io.acko.adapters.observability.http;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The JDK's HTTP server with one virtual thread per request. */
final class HttpListener implements AutoCloseable {
  private final HttpServer server;
  private final ExecutorService threads;

  private HttpListener(HttpServer server, ExecutorService threads) {
    this.server = server;
    this.threads = threads;
  }

  /**
   * Starts the server.
   *
   * @param address port 0 selects a free port
   * @param handlers by path prefix
   */
  static HttpListener start(InetSocketAddress address, Map<String, HttpHandler> handlers) {
    try {
      HttpServer server = HttpServer.create(address, 0);
      ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
      server.setExecutor(threads);
      handlers.forEach(server::createContext);
      server.start();
      return new HttpListener(server, threads);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot listen on port " + address.getPort() + ": " + e, e);
    }
  }

  int port() {
    return server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
