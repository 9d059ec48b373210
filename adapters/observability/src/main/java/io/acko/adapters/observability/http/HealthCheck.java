package io.acko.adapters.observability.http;

import java.util.Optional;

/** Answers the liveness and readiness probes. Called on HTTP threads, so it must not block. */
public interface HealthCheck {

  /** Returns why the liveness probe fails, or empty if it succeeds. */
  Optional<String> livenessFailure();

  /** Returns why the readiness probe fails, or empty if it succeeds. */
  Optional<String> readinessFailure();
}
