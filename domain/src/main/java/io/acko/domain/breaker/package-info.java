/**
 * The reconcile circuit breaker. It stops retries at once after a permanent failure, and after
 * repeated transient failures.
 *
 * <p>This protects the API server from requests that cannot succeed, and timed trials ensure that
 * no cluster stays blocked. The state is stored in {@code status.circuitBreaker}, so it survives an
 * operator restart or a leader change.
 */
@NullMarked
package io.acko.domain.breaker;

import org.jspecify.annotations.NullMarked;
