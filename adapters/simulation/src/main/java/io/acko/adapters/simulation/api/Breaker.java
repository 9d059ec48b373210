package io.acko.adapters.simulation.api;

import io.acko.domain.api.PublicApi;

/**
 * The circuit breaker, as the status shows it.
 *
 * @param open whether retries are suspended; also true during a trial
 * @param failures the number of consecutive failed reconciles. A permanent failure raises it to the
 *     failure threshold at once
 * @param reason the reason of the condition {@code CircuitBreakerOpen}, such as {@code
 *     PermanentError}
 * @param message the last error; empty after a success
 */
@PublicApi
public record Breaker(boolean open, int failures, String reason, String message) {}
