package io.acko.adapters.simulation.api;

import io.acko.domain.api.PublicApi;
import java.time.Duration;

/**
 * A Kubernetes Event that the operator recorded.
 *
 * @param at the virtual time since the start of the simulation
 * @param type {@code Normal} or {@code Warning}
 * @param reason such as {@code PermanentError}
 * @param message the text that {@code kubectl describe} shows
 */
@PublicApi
public record Event(Duration at, String type, String reason, String message) {}
