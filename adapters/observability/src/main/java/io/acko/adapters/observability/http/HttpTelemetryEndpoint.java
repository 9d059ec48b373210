package io.acko.adapters.observability.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.prometheus.metrics.exporter.httpserver.MetricsHandler;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves the metrics and the health probes. */
public final class HttpTelemetryEndpoint implements TelemetryEndpoint {
  private static final int OK = 200;
  private static final int UNAVAILABLE = 503;
  private static final int NOT_FOUND = 404;
  private static final int BACKLOG = 1024;

  private final int port;
  private final PrometheusRegistry registry;
  private final HealthCheck health;
  private final Executor exchanges;
  private final Semaphore scrapes = new Semaphore(1);
  private @Nullable HttpServer metrics;

  public HttpTelemetryEndpoint(
      int port, PrometheusRegistry registry, HealthCheck health, Executor exchanges) {
    this.exchanges = exchanges;
    this.port = port;
    this.registry = registry;
    this.health = health;
  }

  @Override
  public synchronized void start() {
    if (port != 0 && metrics == null) {
      listen(port);
    }
  }

  /** Starts the server; port 0 selects a free port. */
  public synchronized void listen(int listenPort) {
    try {
      metrics = HttpServer.create(new InetSocketAddress(listenPort), BACKLOG);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot listen on port " + listenPort + ": " + e, e);
    }
    metrics.setExecutor(exchanges);
    metrics.createContext("/metrics", oneAtATime(new MetricsHandler(registry)));
    metrics.createContext("/healthz", probe(health::livenessFailure));
    metrics.createContext("/readyz", probe(health::readinessFailure));
    metrics.createContext(
        "/", exchange -> respond(exchange, NOT_FOUND, "/metrics /healthz /readyz"));
    metrics.start();
  }

  /**
   * Serves one scrape at a time. Concurrent scrapes would take every CPU from the probes and the
   * reconciles.
   */
  private HttpHandler oneAtATime(HttpHandler handler) {
    return exchange -> {
      try {
        scrapes.acquire();
      } catch (InterruptedException e) {
        throw new IOException("too many requests", e);
      }
      try {
        handler.handle(exchange);
      } finally {
        scrapes.release();
      }
    };
  }

  /** Returns the bound port; empty if the endpoint is disabled or not started. */
  public synchronized OptionalInt port() {
    return metrics == null ? OptionalInt.empty() : OptionalInt.of(metrics.getAddress().getPort());
  }

  @Override
  public synchronized void close() {
    if (metrics != null) {
      metrics.stop(0);
      metrics = null;
    }
  }

  private static HttpHandler probe(Supplier<Optional<String>> check) {
    return exchange -> {
      Optional<String> found = check.get();
      respond(exchange, found.isEmpty() ? OK : UNAVAILABLE, found.orElse("ok"));
    };
  }

  private static void respond(HttpExchange exchange, int code, String text) throws IOException {
    byte[] body = (text + "\n").getBytes(StandardCharsets.UTF_8);
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
      exchange.sendResponseHeaders(code, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
