package io.acko.domain.plan;

import java.time.Duration;
import java.util.Optional;

/**
 * Something that a reconcile waits for. A wait is not a failure.
 *
 * @param reason the CamelCase condition reason
 * @param message the human-readable description
 * @param recheck the delay before the next reconcile; empty if a watch event ends the wait
 */
public record WaitReason(String reason, String message, Optional<Duration> recheck) {}
