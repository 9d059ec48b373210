package io.acko.adapters.observability.http;

import java.util.OptionalInt;

/** The HTTP endpoint for metrics and health probes. */
public interface TelemetryEndpoint extends AutoCloseable {

  /** Starts the server, unless the endpoint is disabled. */
  void start();

  /** Returns the bound port; empty if the endpoint is disabled or not started. */
  OptionalInt port();

  @Override
  void close();
}
