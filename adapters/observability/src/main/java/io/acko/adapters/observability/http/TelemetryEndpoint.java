package io.acko.adapters.observability.http;

/** The HTTP endpoint for metrics and health probes. */
public interface TelemetryEndpoint extends AutoCloseable {

  /** Starts the server, unless the endpoint is disabled. */
  void start();

  @Override
  void close();
}
