package io.acko.adapters.observability.http;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A port that is listened on with the JDK's own server, one virtual thread a request. */
final class HttpListener implements AutoCloseable {
  private final HttpServer server;
  private final ExecutorService threads;

  private HttpListener(HttpServer server, ExecutorService threads) {
    this.server = server;
    this.threads = threads;
  }

  /**
   * Begins to listen.
   *
   * @param where port 0 lets the system choose one, for tests
   * @param handlers by the paths that they answer, with everything below
   */
  static HttpListener on(InetSocketAddress where, Map<String, HttpHandler> handlers) {
    try {
      HttpServer server = HttpServer.create(where, 0);
      ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
      server.setExecutor(threads);
      handlers.forEach(server::createContext);
      server.start();
      return new HttpListener(server, threads);
    } catch (IOException taken) {
      throw new UncheckedIOException(
          "Cannot listen on port " + where.getPort() + ": " + taken, taken);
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
